import type { Construct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { throwIfProblems } from '../../core/errors/diagnostic';
import { OutputFile } from '../../core/output/output-file';
import { toYaml } from '../../core/output/yaml';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { withoutAbsent } from '../../core/schema/fields-at';
import { ANY_LABEL } from '../../core/schema/patterns';
import { copyProps, LIST, TEXT } from '../../core/schema/props';
import { flag, list, object, optional, required, text } from '../../core/schema/schema';
import type { SchedulerExtender } from '../../roles/scheduler-extender';
import { completeExtender, validateExtender } from '../../roles/scheduler-extender';
import { KUBEADM } from '../facts/codes/scheduler';

/** A resource that an extender manages. */
export interface ManagedResource {
  /** Name of the resource, for example `example.com/gpu`. */
  readonly name: string;
  /**
   * Whether the scheduler ignores the resource when it checks whether a Pod fits.
   *
   * @default false
   */
  readonly ignoredByScheduler?: boolean;
}

/** An extender for the scheduler of a kubeadm cluster. */
export interface KubeadmSchedulerExtender extends SchedulerExtender {
  /**
   * The URL of the extender. kubeadm runs the scheduler in the host network, where names of Services usually cannot be
   * resolved, so use the address of the Service.
   *
   * @default - `https://NAME.NAMESPACE.svc:PORT/PATH`, for hosts that resolve names of Services
   */
  readonly url?: string;
  /**
   * The path suffix of calls that bind a Pod. At most one extender can have it.
   *
   * @default - the scheduler binds
   */
  readonly bindVerb?: string;
  /**
   * Whether the extender has its own cache of nodes, so that the scheduler only sends their names.
   *
   * @default true
   */
  readonly nodeCacheCapable?: boolean;
  /**
   * The extender is only called for Pods that request one of these resources.
   *
   * @default - for all Pods
   */
  readonly managedResources?: readonly ManagedResource[];
}

/** Props of `KubeSchedulerConfiguration`. */
export interface KubeSchedulerConfigurationProps {
  /** The extenders, at least one, called in this order. */
  readonly extenders: readonly KubeadmSchedulerExtender[];
  /**
   * The path of the file on the masters.
   *
   * @default '/etc/kubernetes/scheduler-configuration.yaml'
   */
  readonly hostPath?: string;
}

/** An argument of a control plane component, in the format of kubeadm's v1beta4. */
export interface ComponentArgument {
  /** Name of the flag, without dashes. */
  readonly name: string;
  /** Value of the flag. */
  readonly value: string;
}

/** A host path that is mounted into a control plane component, in the format of kubeadm. */
export interface ComponentVolume {
  /** Name of the volume in the Pod. */
  readonly name: string;
  /** Path on the host. */
  readonly hostPath: string;
  /** Path in the container. */
  readonly mountPath: string;
  /** Whether the mount is read-only. */
  readonly readOnly: boolean;
  /** Type of the path on the host. */
  readonly pathType: 'File';
}

/** The default path of the file on the masters. */
export const SCHEDULER_FILE = '/etc/kubernetes/scheduler-configuration.yaml';
/** The name of its volume. */
export const SCHEDULER_VOLUME = 'scheduler-configuration';

const PROPS = object<Partial<KubeSchedulerConfigurationProps>>({ extenders: LIST, hostPath: TEXT });

const EXTRA = {
  url: optional(
    text({ pattern: /^https:\/\/[^\s/?#]+(\/[0-9A-Za-z._/-]*)?$/, form: 'https://HOST:PORT/PATH, without a query' }),
  ),
  bindVerb: optional(text({ pattern: /^[0-9A-Za-z._/-]*$/, form: 'a part of a path, or empty' })),
  nodeCacheCapable: optional(flag()),
  managedResources: optional(
    list(object<ManagedResource>({ name: required(text({ minLength: 1 })), ignoredByScheduler: optional(flag()) })),
  ),
};

/**
 * The configuration of kube-scheduler with extenders (`kubescheduler.config.k8s.io/v1`, Kubernetes 1.25 and later), for
 * clusters whose distribution does not write it.
 */
export class KubeSchedulerConfiguration {
  /** The path of the file on the masters. */
  public readonly hostPath: string;
  private readonly extenders: readonly KubeadmSchedulerExtender[];

  /** @throws KV12xx for invalid extenders, KV6501 and KV6502 for combinations that kube-scheduler rejects. */
  public constructor(props: KubeSchedulerConfigurationProps) {
    const { extenders, hostPath = SCHEDULER_FILE } = copyProps('', props, PROPS);
    const problems = [...validateList(extenders), ...validatePath(hostPath)];
    throwIfProblems('', problems);
    this.extenders = extenders;
    this.hostPath = hostPath;
  }

  /** The text of the file. */
  public toYaml(): string {
    return toYaml({
      apiVersion: 'kubescheduler.config.k8s.io/v1',
      kind: 'KubeSchedulerConfiguration',
      clientConnection: { kubeconfig: '/etc/kubernetes/scheduler.conf' },
      leaderElection: { leaderElect: true },
      extenders: this.extenders.map(buildExtender),
    });
  }

  /** The value of `scheduler.extraArgs` in kubeadm's ClusterConfiguration. */
  public get extraArgs(): readonly ComponentArgument[] {
    return [{ name: 'config', value: this.hostPath }];
  }

  /** The value of `scheduler.extraVolumes` in kubeadm's ClusterConfiguration. */
  public get extraVolumes(): readonly ComponentVolume[] {
    const { hostPath } = this;
    return [{ name: SCHEDULER_VOLUME, hostPath, mountPath: hostPath, readOnly: true, pathType: 'File' }];
  }

  /**
   * Writes the file below `kvorum.out/`.
   *
   * @param scope The parent construct.
   * @param id The id of the construct.
   * @param path The path below the output folder.
   */
  public writeTo(scope: Construct, id: string, path: string): OutputFile {
    return new OutputFile(scope, id, { path, content: this.toYaml() });
  }
}

function validateList(extenders: unknown): readonly Diagnostic[] {
  if (!Array.isArray(extenders) || extenders.length === 0) {
    return [
      { type: CORE.requiredField, details: { message: 'the list of extenders is empty', property: 'extenders' } },
    ];
  }
  const problems = extenders.flatMap((extender: unknown, i) => validateOwn(extender, `extenders[${i}]`));
  return problems.length > 0 ? problems : [...validateBinder(extenders), ...validateResource(extenders)];
}

function validateOwn(given: unknown, at: string): readonly Diagnostic[] {
  if (typeof given !== 'object' || given === null) return validateExtender(given, at);
  const { url, bindVerb, nodeCacheCapable, managedResources, ...shared } = given as KubeadmSchedulerExtender;
  const extra = withoutAbsent({ url, bindVerb, nodeCacheCapable, managedResources });
  return [...validateExtender(shared, at), ...checkSchema({ type: 'object', fields: EXTRA }, extra, at, ANY_TARGET)];
}

function validateBinder(extenders: readonly KubeadmSchedulerExtender[]): readonly Diagnostic[] {
  const binders = extenders.flatMap(({ bindVerb = '' }, i) => (bindVerb === '' ? [] : [i]));
  return binders.slice(1).map((i) => ({
    type: KUBEADM.twoBinders,
    details: {
      message: `extenders[${binders[0]}] already binds Pods`,
      property: `extenders[${i}].bindVerb`,
      given: extenders[i]?.bindVerb ?? '',
      fix: 'remove one bindVerb',
    },
  }));
}

// The forms that Kubernetes accepts for extended resources: not its own domain, and no `requests.` prefix.
const EXTENDED = new RegExp(
  `^(?!requests\\.)(?:${ANY_LABEL}\\.)*${ANY_LABEL}/[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$`,
);

function validateResource(extenders: readonly KubeadmSchedulerExtender[]): readonly Diagnostic[] {
  const seen = new Set<string>();
  return extenders.flatMap(({ managedResources = [] }, i) =>
    managedResources.flatMap(({ name }, j): readonly Diagnostic[] => {
      const property = `extenders[${i}].managedResources[${j}].name`;
      const known = seen.has(name);
      seen.add(name);
      if (!EXTENDED.test(name) || /^([^/]*\.)?kubernetes\.io\//.test(name)) {
        const details = {
          message: 'the name is not an extended resource',
          property,
          given: name,
          allowed: 'for example example.com/gpu',
        };
        return [{ type: KUBEADM.managedResource, details }];
      }
      const details = {
        message: 'the resource is already managed by an extender',
        property,
        given: name,
        fix: 'name it once',
      };
      return known ? [{ type: KUBEADM.managedResource, details }] : [];
    }),
  );
}

function buildExtender(given: KubeadmSchedulerExtender): Readonly<Record<string, unknown>> {
  const { service, ca, weight, failurePolicy, timeoutSeconds, ...verbs } = completeExtender(given);
  const { filterVerb, prioritizeVerb, preemptVerb } = verbs;
  const { url, bindVerb = '', nodeCacheCapable = true, managedResources = [] } = given;
  const name = `${service.name}.${service.namespace}.svc`;
  const entries: readonly (readonly [string, unknown])[] = [
    ['urlPrefix', url ?? `https://${name}:${service.port}${service.path}`],
    ['filterVerb', filterVerb],
    ['prioritizeVerb', prioritizeVerb],
    ['preemptVerb', preemptVerb],
    ['bindVerb', bindVerb],
    ['weight', prioritizeVerb === '' ? undefined : weight],
    ['enableHTTPS', true],
    // The certificate is issued for the Service's name, whichever address is used.
    ['tlsConfig', { serverName: name, caData: Buffer.from(ca, 'utf8').toString('base64') }],
    ['httpTimeout', `${timeoutSeconds}s`],
    ['nodeCacheCapable', nodeCacheCapable],
    ['managedResources', managedResources.length === 0 ? undefined : managedResources],
    ['ignorable', failurePolicy === 'Ignore'],
  ];
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined && value !== ''));
}

function validatePath(path: string): readonly Diagnostic[] {
  if (/^(\/[A-Za-z0-9._-]+)+$/.test(path) && !path.split('/').includes('..')) return [];
  const details = {
    message: 'the value is not a file path',
    property: 'hostPath',
    given: path,
    allowed: 'an absolute path',
  };
  return [{ type: CORE.wrongFormat, details }];
}
