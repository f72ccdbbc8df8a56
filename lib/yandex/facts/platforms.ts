/** A processor platform. */
export type YandexPlatform =
  'standard-v1' | 'standard-v2' | 'standard-v3' | 'highfreq-v3' | 'amd-v1' | 'standard-v4a' | 'highfreq-v4a';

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

/** All platforms. */
export const YANDEX_PLATFORMS = Object.keys(SIZES) as readonly YandexPlatform[];

/** Whether a zone has machines of a platform. */
export function hasPlatform(zone: unknown, platform: unknown): boolean {
  return platform !== 'standard-v1' || zone !== 'ru-central1-d';
}

/** Why a machine size is not available, in terms of the machine's properties. */
export interface SizeProblem {
  readonly property: 'coreFraction' | 'cores' | 'memory';
  readonly given: string;
  readonly allowed: string;
}

/**
 * Explains why a platform has no machine of this size.
 *
 * @param platform The platform.
 * @param cores Number of cores.
 * @param memory Memory, in GB.
 * @param fraction How much of each core is guaranteed, in percent.
 * @returns The first reason; undefined if the size is available.
 */
export function sizeProblem(
  platform: YandexPlatform,
  cores: number,
  memory: number,
  fraction: number,
): SizeProblem | undefined {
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

function sortUnique(numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}
