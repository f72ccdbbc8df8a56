type Pairs = Readonly<Record<string, string>>;

/** Kubelet settings that accept only certain values. */
export interface KubeletValues {
  readonly enforceNodeAllocatable?: readonly string[];
  readonly systemReserved?: Pairs;
  readonly kubeReserved?: Pairs;
  readonly evictionHard?: Pairs;
  readonly evictionSoft?: Pairs;
  readonly allowedUnsafeSysctls?: readonly string[];
  readonly topologyManagerPolicy?: string;
  readonly topologyManagerScope?: string;
  readonly hairpinMode?: string;
  readonly memoryManagerPolicy?: string;
  readonly memorySwap?: { readonly swapBehavior?: string };
}

const ENFORCED = [
  'none',
  'pods',
  ...['system', 'kube'].flatMap((kind) => [`${kind}-reserved`, `${kind}-reserved-compressible`]),
];
const RESOURCES = ['cpu', 'memory', 'ephemeral-storage', 'pid'];
const SIGNALS = [
  ...['memory', 'allocatableMemory', 'pid'].map((what) => `${what}.available`),
  ...['nodefs', 'imagefs', 'containerfs'].flatMap((what) => [`${what}.available`, `${what}.inodesFree`]),
];
const THRESHOLD = /^\+?[\d.]+(?:%|[numkMGTPE]|[KMGTPE]i|[eE][-+]?\d+)?$/;
/** The kernel parameters that are namespaced per Pod. */
const NAMESPACED = /^(?:net[./]|fs[./]mqueue[./]|kernel[./](?:sem|shm|msg))/;

/** Values that have the right type but make a kubelet exit. */
export function findInvalidValues(settings: KubeletValues): readonly string[] {
  const { evictionHard = {}, evictionSoft = {}, allowedUnsafeSysctls = [] } = settings;
  const choices: readonly (readonly [
    field: string,
    given: readonly (string | undefined)[],
    allowed: readonly string[],
  ])[] = [
    ['enforceNodeAllocatable', settings.enforceNodeAllocatable ?? [], ENFORCED],
    ['systemReserved', Object.keys(settings.systemReserved ?? {}), RESOURCES],
    ['kubeReserved', Object.keys(settings.kubeReserved ?? {}), RESOURCES],
    ['evictionHard', Object.keys(evictionHard), SIGNALS],
    ['evictionSoft', Object.keys(evictionSoft), SIGNALS],
    [
      'topologyManagerPolicy',
      [settings.topologyManagerPolicy],
      ['none', 'best-effort', 'restricted', 'single-numa-node'],
    ],
    ['topologyManagerScope', [settings.topologyManagerScope], ['container', 'pod']],
    ['hairpinMode', [settings.hairpinMode], ['promiscuous-bridge', 'hairpin-veth', 'none']],
    ['memoryManagerPolicy', [settings.memoryManagerPolicy], ['None', 'Static']],
    ['memorySwap.swapBehavior', [settings.memorySwap?.swapBehavior], ['NoSwap', 'LimitedSwap']],
  ];
  return [
    ...choices.flatMap(([field, given, allowed]) =>
      given
        .filter((value) => !['', ...allowed].includes(value ?? ''))
        .map((value) => `${field} does not take ${value}, only ${allowed.join(', ')}`),
    ),
    ...[...Object.entries(evictionHard), ...Object.entries(evictionSoft)]
      .filter(([, threshold]) => !THRESHOLD.test(threshold))
      .map(
        ([signal, threshold]) =>
          `the threshold ${threshold} of ${signal} is neither a quantity such as 500Mi nor a percentage`,
      ),
    ...allowedUnsafeSysctls
      .filter((name) => !NAMESPACED.test(name))
      .map(
        (name) =>
          `allowedUnsafeSysctls does not take ${name}, which applies to the whole host: set it with KernelParameters`,
      ),
  ];
}
