import { FLAG_NAME } from '../../core/schema/patterns';
import { either, flag, list, map, object, optional, text } from '../../core/schema/schema';
import type { HostTaint } from '../../topology/taints';
import { TAINTS } from '../../topology/taints';

/** The `nodeRegistration` with which a host joins. kubeadm keeps it on each host, and not in the cluster. */
export interface KubeadmNodeRegistration {
  /**
   * Whether the kubelet gets the host's address as `--node-ip`.
   *
   * @default false
   */
  readonly nodeIp?: boolean;
  /**
   * The socket of the container runtime, for example `unix:///var/run/crio/crio.sock`.
   *
   * @default - kubeadm detects it
   */
  readonly criSocket?: string;
  /**
   * Flags of the kubelet, by name without hyphens. A list repeats the flag.
   *
   * @default - none
   */
  readonly kubeletExtraArgs?: Readonly<Record<string, string | readonly string[]>>;
  /**
   * All taints of the node. With an empty list, masters run ordinary Pods.
   *
   * @default - only the control plane taint of masters
   */
  readonly taints?: readonly HostTaint[];
  /**
   * kubeadm preflight checks whose errors are ignored, for example `Swap`.
   *
   * @default - none
   */
  readonly ignorePreflightErrors?: readonly string[];
}

/** The `nodeRegistration` of each role. */
export interface KubeadmNodeRegistrations {
  /**
   * For masters.
   *
   * @default - the default of kubeadm
   */
  readonly masters?: KubeadmNodeRegistration;
  /**
   * For workers.
   *
   * @default - the default of kubeadm
   */
  readonly workers?: KubeadmNodeRegistration;
}

/** The schema of a list of kubeadm preflight checks. */
export const PREFLIGHT_CHECKS = list(text({ pattern: /^[\w.-]+$/, form: 'the name of a kubeadm preflight check' }));

const LINE = text({ pattern: /^[^\p{C}\p{Zl}\p{Zp}]*$/u, form: 'one line of printable characters' });
const REGISTRATION = object<KubeadmNodeRegistration>({
  nodeIp: optional(flag()),
  criSocket: optional(text({ pattern: /^(?:unix:\/\/)?\/[!-~]+$/, form: 'unix:// and the path of a socket' })),
  kubeletExtraArgs: optional(map(either(LINE, list(LINE)), FLAG_NAME)),
  taints: optional(TAINTS),
  ignorePreflightErrors: optional(PREFLIGHT_CHECKS),
});

/** The schema of `KubeadmNodeRegistrations`. */
export const NODE_REGISTRATIONS = object<KubeadmNodeRegistrations>({
  masters: optional(REGISTRATION),
  workers: optional(REGISTRATION),
});

/**
 * Renders a registration as one line of YAML, for a here-document that expands `$host` and `$address`.
 *
 * @param api The version of the JoinConfiguration. v1beta3 has a map of flags, which cannot repeat one.
 */
export function renderRegistration(registration: KubeadmNodeRegistration, api: string): string {
  const { nodeIp = false, kubeletExtraArgs = {}, criSocket, taints, ignorePreflightErrors } = registration;
  const flags = Object.entries(kubeletExtraArgs).flatMap(([name, values]) =>
    [values].flat().map((value): readonly [string, string] => [name, toLiteral(value)]),
  );
  if (nodeIp) flags.push(['node-ip', '"$address"']);
  const flagText =
    api === 'v1beta3'
      ? `{${[...new Map(flags)].map(([name, value]) => `"${name}": ${value}`).join(', ')}}`
      : `[${flags.map(([name, value]) => `{name: "${name}", value: ${value}}`).join(', ')}]`;
  const fields = Object.entries({ criSocket, taints, ignorePreflightErrors }).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}: ${toLiteral(value)}`],
  );
  return `{${['name: "$host"', ...(flags.length === 0 ? [] : [`kubeletExtraArgs: ${flagText}`]), ...fields].join(', ')}}`;
}

function toLiteral(value: unknown): string {
  return JSON.stringify(value).replace(/[\\$`]/g, '\\$&');
}
