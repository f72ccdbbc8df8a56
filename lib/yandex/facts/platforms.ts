/** A processor platform. */
export type YandexPlatform =
  'standard-v1' | 'standard-v2' | 'standard-v3' | 'highfreq-v3' | 'amd-v1' | 'standard-v4a' | 'highfreq-v4a';

/** A platform whose machines have GPUs. */
export type YandexGpuPlatform =
  | 'gpu-standard-v1'
  | 'gpu-standard-v2'
  | 'gpu-standard-v3'
  | 'gpu-standard-v3i'
  | 'gpu-standard-v4'
  | 'standard-v3-t4'
  | 'standard-v3-t4i';

/** Guaranteed share of each core, in percent. */
export type YandexCoreFraction = 5 | 20 | 50 | 100;

/** Available machine sizes: any of the core counts with any of the memory sizes. */
interface Size {
  readonly fractions: readonly YandexCoreFraction[];
  readonly cores: readonly number[];
  /** GB per core. */
  readonly memory: readonly number[];
}

/** The numbers in a range, in steps. */
function steps(from: number, to: number, by = 1): readonly number[] {
  return Array.from({ length: Math.round((to - from) / by) + 1 }, (_, i) => from + i * by);
}

const full = (cores: readonly number[], memory: readonly number[]): Size => ({ fractions: [100], cores, memory });
const part = (fractions: readonly YandexCoreFraction[], memory: readonly number[]): Size => ({
  fractions,
  cores: [2, 4],
  memory,
});
const SMALL = steps(2, 16, 2);

/** The sizes of each platform, as listed in the Compute Cloud documentation. */
const SIZES: Readonly<Record<YandexPlatform, readonly Size[]>> = {
  'standard-v1': [
    part([5], steps(0.5, 2, 0.5)),
    part([20], steps(0.5, 4, 0.5)),
    full([...SMALL, 20, 24, 28, 32], steps(1, 8)),
  ],
  'standard-v2': [
    part([5], [0.25, ...steps(0.5, 2, 0.5)]),
    part([20, 50], steps(0.5, 4, 0.5)),
    full([...SMALL, ...steps(20, 80, 4)], steps(1, 16)),
  ],
  'standard-v3': [
    part([20, 50], steps(0.5, 4, 0.5)),
    full([...SMALL, 20, 36, 40], steps(1, 16)),
    full([24, 48], steps(1, 13)),
    full([28, 56], steps(1, 11)),
    full([32, 60, 64], steps(1, 10)),
    full([44], steps(1, 14)),
    full([52], steps(1, 12)),
    full([68], steps(1, 9)),
    full([72, 76, 80], steps(1, 8)),
    full([84, 88], steps(1, 7)),
    full([92, 96], steps(1, 6)),
  ],
  'highfreq-v3': [full([...SMALL, ...steps(20, 56, 4)], steps(1, 16))],
  'amd-v1': [
    part([20], steps(0.5, 1.5, 0.5)),
    part([50], steps(0.5, 4, 0.5)),
    full([2, 4, 8, 16, 32, 48, 64, 96, 128], steps(1, 6)),
  ],
  'standard-v4a': [
    part([20], steps(0.5, 2, 0.5)),
    part([50], steps(0.5, 4, 0.5)),
    full([2, 4, 8, 16, 32, 48, 64, 96, 128, 224, 256, 288], [1, 2, 4, 8]),
  ],
  'highfreq-v4a': [
    part([20], steps(0.5, 2, 0.5)),
    part([50], steps(0.5, 4, 0.5)),
    full([2, 4, 8, 16, 24, 32, 48, 80], [1, 2, 4, 8, 10, 12]),
  ],
};

/** A machine with GPUs. Its memory is in GB. */
type GpuSize = readonly [gpus: number, cores: number, memory: number];

const perGpu = (counts: readonly number[], cores: number, memory: number): readonly GpuSize[] =>
  counts.map((gpus) => [gpus, gpus * cores, gpus * memory]);
const T4 = [4, 8, 16, 32].map((cores): GpuSize => [1, cores, cores * 4]);

const GPU_SIZES: Readonly<Record<YandexGpuPlatform, readonly GpuSize[]>> = {
  'gpu-standard-v1': perGpu([1, 2, 4], 8, 96),
  'gpu-standard-v2': perGpu([1, 2, 4, 8], 8, 48),
  'gpu-standard-v3': perGpu([1, 2, 4, 8], 28, 119),
  'gpu-standard-v3i': [...perGpu([1, 2, 4], 18, 144), [8, 180, 1440]],
  'gpu-standard-v4': [...perGpu([1, 2, 4], 22, 220), [8, 180, 1800]],
  'standard-v3-t4': T4,
  'standard-v3-t4i': T4,
};

/** All platforms without GPUs. */
export const YANDEX_PLATFORMS = Object.keys(SIZES) as readonly YandexPlatform[];
/** All platforms with GPUs. */
export const GPU_PLATFORMS = Object.keys(GPU_SIZES) as readonly YandexGpuPlatform[];

type AnyPlatform = YandexPlatform | YandexGpuPlatform;

const ALL_PLATFORMS: readonly string[] = [...YANDEX_PLATFORMS, ...GPU_PLATFORMS];
const OLDEST = ['standard-v1', 'gpu-standard-v1', 'gpu-standard-v2', 'gpu-standard-v3'] as const;

/** The platforms that a zone lacks. The documentation had this table until October 2026, and has no other. */
const MISSING = new Map<unknown, readonly AnyPlatform[]>([
  ['ru-central1-d', OLDEST],
  ['ru-central1-e', [...OLDEST, 'highfreq-v3', 'gpu-standard-v3i', 'standard-v3-t4', 'standard-v3-t4i']],
]);

/** Whether the library knows the sizes of a platform. */
export function isKnownPlatform(platform: string): platform is AnyPlatform {
  return ALL_PLATFORMS.includes(platform);
}

/** Whether a platform's machines have GPUs. */
export function hasGpus(platform: unknown): platform is YandexGpuPlatform {
  return GPU_PLATFORMS.some((one) => one === platform);
}

/** Whether a platform's cores count toward the quota of compute-optimized machines, and not the usual one. */
export function isHighFrequency(platform: unknown): boolean {
  return platform === 'highfreq-v3' || platform === 'highfreq-v4a';
}

/** Why a zone has no machine of a platform, and which ones it has instead. Undefined if it has that platform. */
export function zoneProblem(zone: unknown, platform: unknown): Omit<SizeProblem, 'property'> | undefined {
  const missing: readonly unknown[] = MISSING.get(zone) ?? [];
  if (!missing.includes(platform)) return undefined;
  const similar: readonly string[] = hasGpus(platform) ? GPU_PLATFORMS : YANDEX_PLATFORMS;
  const allowed = similar.filter((one) => !missing.includes(one)).join(', ');
  return { given: `${String(platform)} in ${String(zone)}`, allowed };
}

/** What is asked of a platform. */
export interface MachineSize {
  readonly cores: number;
  /** In GB. */
  readonly memory: number;
  /** How much of each core is guaranteed, in percent. The default is 100. */
  readonly coreFraction?: number | undefined;
  /** The default is none. */
  readonly gpus?: number | undefined;
  readonly preemptible?: boolean | undefined;
}

/** Why a machine size is not available, in terms of the machine's properties. */
export interface SizeProblem {
  readonly property: keyof MachineSize;
  readonly given: string;
  readonly allowed: string;
}

/** Returns the first reason why a platform has no machine of this size; undefined if it has one. */
export function sizeProblem(platform: AnyPlatform, machine: MachineSize): SizeProblem | undefined {
  if (hasGpus(platform)) return gpuProblem(platform, machine);
  const { cores, memory, coreFraction: fraction = 100, gpus = 0, preemptible } = machine;
  if (gpus > 0) {
    return {
      property: 'gpus',
      given: `${gpus} on ${platform}`,
      allowed: `0, or one of the platforms ${GPU_PLATFORMS.join(', ')}`,
    };
  }
  if (preemptible === true && platform === 'highfreq-v3') {
    return { property: 'preemptible', given: `true on ${platform}`, allowed: 'false, or another platform' };
  }
  const all = SIZES[platform];
  const ofFraction = all.filter((size) => size.fractions.some((f) => f === fraction));
  if (ofFraction.length === 0) {
    const allowed = sortUnique(all.flatMap((size) => size.fractions));
    return { property: 'coreFraction', given: `${fraction} % on ${platform}`, allowed: `${allowed.join(', ')} %` };
  }
  const ofCores = ofFraction.filter((size) => size.cores.includes(cores));
  if (ofCores.length === 0) {
    const allowed = sortUnique(ofFraction.flatMap((size) => size.cores));
    return { property: 'cores', given: `${cores} cores on ${platform}`, allowed: allowed.join(', ') };
  }
  if (ofCores.some((size) => size.memory.includes(memory / cores))) return undefined;
  const allowed = sortUnique(ofCores.flatMap((size) => size.memory)).map((each) => each * cores);
  const given = `${memory} GB for ${cores} cores on ${platform}`;
  return { property: 'memory', given, allowed: `${allowed.join(', ')} GB` };
}

function gpuProblem(
  platform: YandexGpuPlatform,
  { cores, memory, coreFraction = 100, gpus = 0 }: MachineSize,
): SizeProblem | undefined {
  if (coreFraction !== 100)
    return { property: 'coreFraction', given: `${coreFraction} % on ${platform}`, allowed: '100 %' };
  const all = GPU_SIZES[platform];
  const ofGpus = all.filter((size) => size[0] === gpus);
  if (ofGpus.length === 0) {
    return {
      property: 'gpus',
      given: `${gpus} on ${platform}`,
      allowed: sortUnique(all.map((size) => size[0])).join(', '),
    };
  }
  const offered = ofGpus.find((size) => size[1] === cores)?.[2];
  if (offered === undefined) {
    const given = `${cores} cores for ${gpus} GPU${gpus === 1 ? '' : 's'} on ${platform}`;
    return { property: 'cores', given, allowed: ofGpus.map((size) => size[1]).join(', ') };
  }
  if (offered === memory) return undefined;
  return { property: 'memory', given: `${memory} GB for ${cores} cores on ${platform}`, allowed: `${offered} GB` };
}

function sortUnique(numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}
