/** Parts of the Pods of this module. */

/** A container or init container, with the fields that this module uses. */
export interface ContainerSpec {
  /** Name of the container in the Pod. */
  readonly name: string;
  /** The image. */
  readonly image: string;
  /** The program and its arguments. */
  readonly command: readonly string[];
  /** The mounted volumes. */
  readonly volumeMounts: readonly VolumeMount[];
  /** Other fields of the container. */
  readonly more?: Readonly<Record<string, unknown>>;
}

/** The mount of a volume in a container. */
export interface VolumeMount {
  /** The volume. */
  readonly name: string;
  /** The path in the container. */
  readonly mountPath: string;
  /** Whether it is read-only. */
  readonly readOnly?: boolean;
}

/** The folder in which the containers of a run share files. It is deleted with the Pod. */
export const WORK: VolumeMount = { name: 'work', mountPath: '/scratch' };

/** Requests and limits of a container. */
export interface ContainerResources {
  /** The CPU request, a quantity. */
  readonly cpu: string;
  /** The memory request, a quantity. */
  readonly memory: string;
  /** The memory limit, a quantity. */
  readonly memoryLimit: string;
}

/**
 * A container with minimal privileges.
 *
 * It runs as root, because snapshots, data directories and keys belong to root with mode 600, as they should. Root
 * without capabilities can still read its own files.
 */
export function container(spec: ContainerSpec, resources: ContainerResources): Readonly<Record<string, unknown>> {
  const { name, image, command, volumeMounts, more } = spec;
  const { cpu, memory, memoryLimit } = resources;
  return {
    name,
    image,
    imagePullPolicy: 'IfNotPresent',
    command,
    ...more,
    resources: { requests: { cpu, memory }, limits: { memory: memoryLimit } },
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      readOnlyRootFilesystem: true,
    },
    volumeMounts,
  };
}

/** Settings that all Pods of this module share: no token, no restart, root without capabilities. */
export const QUIET_POD = {
  automountServiceAccountToken: false,
  enableServiceLinks: false,
  restartPolicy: 'Never',
  securityContext: { runAsUser: 0, runAsGroup: 0, seccompProfile: { type: 'RuntimeDefault' } },
} as const;

/** References to image pull secrets. */
export function pullSecrets(names: readonly string[] | undefined): Readonly<Record<string, unknown>> {
  return names === undefined || names.length === 0 ? {} : { imagePullSecrets: names.map((name) => ({ name })) };
}

/** The address of the node, as a variable: `$(HOST_IP)` in arguments and in values that follow it. */
export const HOST_IP = { name: 'HOST_IP', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } } as const;

/**
 * A container that runs a script.
 *
 * @param spec Everything but the command.
 * @param script The script. It reads the user's values from environment variables.
 * @param values The variables. A container gets only those that its script reads, so that changing a value changes only
 * the affected containers.
 */
export function scriptContainer(
  spec: Omit<ContainerSpec, 'command' | 'more'>,
  script: string,
  values: Readonly<Record<string, string | number>>,
): ContainerSpec {
  const read = Object.entries(values).filter(([name]) => new RegExp(`\\$${name}\\b`).test(script));
  const env = read.map(([name, value]) => ({ name, value: String(value) }));
  const more = { env: env.some(({ value }) => value.includes('$(HOST_IP)')) ? [HOST_IP, ...env] : env };
  return { ...spec, command: ['/bin/sh', '-c', script], more };
}

/** A hostPath volume: a file or folder on the node. */
export function hostPath({ name }: VolumeMount, path: string, type: string): Readonly<Record<string, unknown>> {
  return { name, hostPath: { path, type } };
}
