import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { Duration } from '../../core/values/duration';
import type { NodeOptions } from '../../topology/host';
import { CLUSTER } from '../facts/codes/cluster';
import { KUBELET_FIELDS, KUBELET_FIELDS_SINCE } from '../facts/kubelet-fields';
import type { ClusterPlan } from '../props/cluster-plan';
import { hostsWithDistinct, optionPath } from '../props/host-groups';
import type { KubeadmProps } from '../props/kubeadm-props';
import type { KubeletValues } from './kubelet-values';
import { findInvalidValues } from './kubelet-values';

type Pairs = Readonly<Record<string, string>>;

/** Kubelet settings that depend on each other or on the machine. */
export interface KubeletSettings extends KubeletValues {
  readonly protectKernelDefaults?: boolean;
  readonly cgroupsPerQOS?: boolean;
  readonly serializeImagePulls?: boolean;
  readonly systemReservedCgroup?: string;
  readonly kubeReservedCgroup?: string;
  readonly reservedSystemCPUs?: string;
  readonly systemCgroups?: string;
  readonly cgroupRoot?: string;
  readonly cpuManagerPolicy?: string;
  readonly shutdownGracePeriod?: string;
  readonly shutdownGracePeriodCriticalPods?: string;
  readonly evictionSoftGracePeriod?: Pairs;
  readonly imageGCHighThresholdPercent?: number;
  readonly imageGCLowThresholdPercent?: number;
  readonly maxParallelImagePulls?: number;
  readonly maxPods?: number;
  readonly containerLogMaxFiles?: number;
  readonly reservedMemory?: readonly unknown[];
  readonly shutdownGracePeriodByPodPriority?: readonly unknown[];
}

const isTrue = (value: string): boolean => /^(?:1|t|true)$/i.test(value);
const items = (value: string): readonly string[] => value.split(',').filter(Boolean);
const pairs = (value: string): unknown => Object.fromEntries(items(value).map((item) => item.split(/[=<]/, 2)));

/** The flags for these settings, which override the file. */
const FLAGS: readonly (readonly [flag: string, keyof KubeletSettings, read: (value: string) => unknown])[] = [
  ['protect-kernel-defaults', 'protectKernelDefaults', isTrue],
  ['cgroups-per-qos', 'cgroupsPerQOS', isTrue],
  ['serialize-image-pulls', 'serializeImagePulls', isTrue],
  ['enforce-node-allocatable', 'enforceNodeAllocatable', items],
  ['system-reserved-cgroup', 'systemReservedCgroup', String],
  ['kube-reserved-cgroup', 'kubeReservedCgroup', String],
  ['reserved-cpus', 'reservedSystemCPUs', String],
  ['system-cgroups', 'systemCgroups', String],
  ['cgroup-root', 'cgroupRoot', String],
  ['cpu-manager-policy', 'cpuManagerPolicy', String],
  ['system-reserved', 'systemReserved', pairs],
  ['kube-reserved', 'kubeReserved', pairs],
  ['eviction-soft', 'evictionSoft', pairs],
  ['eviction-soft-grace-period', 'evictionSoftGracePeriod', pairs],
  ['image-gc-high-threshold', 'imageGCHighThresholdPercent', Number],
  ['image-gc-low-threshold', 'imageGCLowThresholdPercent', Number],
  ['max-pods', 'maxPods', Number],
  ['eviction-hard', 'evictionHard', pairs],
  ['allowed-unsafe-sysctls', 'allowedUnsafeSysctls', items],
  ['container-log-max-files', 'containerLogMaxFiles', Number],
  ['topology-manager-policy', 'topologyManagerPolicy', String],
  ['topology-manager-scope', 'topologyManagerScope', String],
  ['hairpin-mode', 'hairpinMode', String],
  ['memory-manager-policy', 'memoryManagerPolicy', String],
  ['reserved-memory', 'reservedMemory', items],
];

/** Fields that must keep the value set by the library or kubeadm, with the reason. */
const OWNED: Pairs = {
  cgroupDriver: 'it is systemd, as in the runtime',
  clusterDomain: 'it follows from dnsDomain',
  containerRuntimeEndpoint: 'it follows from runtime',
  registerWithTaints: 'it follows from taints of the host',
  staticPodPath: 'kubeadm and the runbooks use /etc/kubernetes/manifests',
  volumePluginDir: 'it is /var/lib/kubelet/volumeplugins',
  healthzPort: 'kubeadm checks the health of the kubelet on port 10248',
};

/** The settings with which the kubelet of a host runs. */
export function kubeletSettings({ kubelet, extraArgs }: KubeadmProps, host: NodeOptions): KubeletSettings {
  const ofFlags = FLAGS.flatMap(([flag, field, read]) => {
    const value = extraArgs?.kubelet?.[flag];
    return value === undefined ? [] : [[field, read(value)] as const];
  });
  return { ...kubelet, ...host.kubelet, ...Object.fromEntries(ofFlags) };
}

/** The program's flags for the kubelet, as it gets them. */
export function kubeletFlags({ extraArgs }: KubeadmProps): readonly string[] {
  return Object.entries(extraArgs?.kubelet ?? {})
    .map(([name, value]) => `--${name}=${value}`)
    .sort();
}

/** The fields that must name a cgroup, because the kubelet enforces their reservations. */
export function enforcedCgroups({
  enforceNodeAllocatable = [],
}: KubeletSettings): readonly ('systemReservedCgroup' | 'kubeReservedCgroup')[] {
  return (['system', 'kube'] as const)
    .filter((kind) => enforceNodeAllocatable.some((what) => what.startsWith(`${kind}-reserved`)))
    .map((kind) => `${kind}ReservedCgroup` as const);
}

/** Reports settings that a kubelet would ignore or exit with. A problem that several hosts share is reported once. */
export function validateKubelet({ props, hosts, input }: ClusterPlan): readonly Diagnostic[] {
  const { minor } = props.kubernetesVersion;
  const ofAll = props.kubelet === undefined ? 'distribution.extraArgs.kubelet' : 'distribution.kubelet';
  const common = validateField(props.kubelet ?? {}, ofAll, minor);
  const own = hostsWithDistinct(hosts, 'kubelet').flatMap((host) => {
    const at = host.kubelet === undefined ? ofAll : optionPath(input.hosts, host, 'kubelet');
    const wrong = validateField(host.kubelet ?? {}, at, minor);
    if (common.length + wrong.length > 0) return wrong;
    const settings = kubeletSettings(props, host);
    return findKubeletConflicts(settings).flatMap((message) =>
      message === false ? [] : [problem(CLUSTER.kubeletSettings, at, message)],
    );
  });
  return [...common, ...own, ...validateTaint(props, hosts)];
}

/** kubeadm passes a worker's taints in a flag, and the program's own flag would override it. */
function validateTaint({ extraArgs }: KubeadmProps, hosts: ClusterPlan['hosts']): readonly Diagnostic[] {
  const given = extraArgs?.kubelet?.['register-with-taints'];
  const tainted = hosts.find(({ role, taints = [] }) => role === 'worker' && taints.length > 0);
  if (given === undefined || tainted === undefined) return [];
  const more = { given, fix: 'leave the flag out, and add these taints to those of the hosts' };
  const property = 'distribution.extraArgs.kubelet.register-with-taints';
  return [problem(CLUSTER.ownedFlag, property, `this flag would replace the taints of ${tainted.name}`, more)];
}

function validateField(fields: object, at: string, minor: number): readonly Diagnostic[] {
  const refused = Object.keys(fields).flatMap((name) => {
    if (Object.hasOwn(OWNED, name)) {
      return [
        problem(CLUSTER.ownedFlag, `${at}.${name}`, 'the field cannot be set, because kvorum manages it', {
          fix: `leave it out: ${OWNED[name]}`,
        }),
      ];
    }
    const since = KUBELET_FIELDS_SINCE[name] ?? 0;
    return since > minor
      ? [
          problem(
            CLUSTER.unknownFlag,
            `${at}.${name}`,
            `kubelet 1.${minor} has no such field: it was added in 1.${since}`,
          ),
        ]
      : [];
  });
  return [...checkSchema(KUBELET_FIELDS, fields, at, ANY_TARGET), ...refused];
}

/**
 * Checks for combinations of individually valid fields that make a kubelet exit. The result has false for each rule
 * that is satisfied.
 */
export function findKubeletConflicts(given: KubeletSettings): readonly (string | false)[] {
  // In YAML, a key without a value is null.
  const settings = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== null));
  return [...cgroupConflicts(settings), ...limitConflicts(settings), ...findInvalidValues(settings)];
}

function cgroupConflicts(settings: KubeletSettings): readonly (string | false)[] {
  const { enforceNodeAllocatable = ['pods'], systemReserved, kubeReserved } = settings;
  const has = (field: keyof KubeletSettings): boolean => (settings[field] ?? '') !== '';
  const reservesCpu = has('reservedSystemCPUs') || (systemReserved?.cpu ?? kubeReserved?.cpu) !== undefined;
  return [
    ...enforcedCgroups(settings).map(
      (field) => !has(field) && `enforceNodeAllocatable needs ${field}, which is not set`,
    ),
    settings.cgroupsPerQOS === false &&
      enforceNodeAllocatable.some((what) => what !== 'none') &&
      'without cgroupsPerQOS, enforceNodeAllocatable must be empty, but it is not',
    enforceNodeAllocatable.includes('none') &&
      enforceNodeAllocatable.length > 1 &&
      'none cannot be combined with other values of enforceNodeAllocatable',
    settings.memoryManagerPolicy === 'Static' &&
      (settings.reservedMemory ?? []).length === 0 &&
      'the Static memoryManagerPolicy needs reservedMemory, which is not set',
    has('systemCgroups') && !has('cgroupRoot') && 'systemCgroups needs cgroupRoot, which is not set',
    has('reservedSystemCPUs') &&
      (has('systemReservedCgroup') || has('kubeReservedCgroup')) &&
      'reservedSystemCPUs cannot be combined with systemReservedCgroup or kubeReservedCgroup',
    settings.cpuManagerPolicy === 'static' &&
      !reservesCpu &&
      'the static cpuManagerPolicy needs cpu in systemReserved or kubeReserved, or reservedSystemCPUs, but none is set',
  ];
}

function limitConflicts(settings: KubeletSettings): readonly (string | false)[] {
  const {
    imageGCHighThresholdPercent: high = 85,
    imageGCLowThresholdPercent: low = 80,
    maxParallelImagePulls = 1,
  } = settings;
  const seconds = (span = '0s'): number => (Duration.isValid(span) ? Duration.parse(span).seconds : NaN);
  return [
    ...Object.keys(settings.evictionSoft ?? {}).map(
      (signal) =>
        settings.evictionSoftGracePeriod?.[signal] === undefined &&
        `evictionSoft needs an evictionSoftGracePeriod for ${signal}, which is not set`,
    ),
    low >= high &&
      `imageGCLowThresholdPercent (${low}) is too high: it must be below imageGCHighThresholdPercent (${high})`,
    settings.serializeImagePulls === true &&
      maxParallelImagePulls > 1 &&
      'maxParallelImagePulls cannot be combined with serializeImagePulls',
    seconds(settings.shutdownGracePeriodCriticalPods) > seconds(settings.shutdownGracePeriod) &&
      'shutdownGracePeriodCriticalPods exceeds shutdownGracePeriod',
    (settings.shutdownGracePeriodByPodPriority ?? []).length > 0 &&
      seconds(settings.shutdownGracePeriod) > 0 &&
      'shutdownGracePeriodByPodPriority cannot be combined with shutdownGracePeriod',
    (settings.containerLogMaxFiles ?? 2) < 2 && 'containerLogMaxFiles is too low: it must be at least 2',
  ];
}
