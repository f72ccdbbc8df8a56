/**
 * The seed of everything random. A landing is judged by the same cases each time; the deep tier asks for others by
 * KVORUM_SEED, by which a run can be repeated, too.
 */
export const SEED = Number(process.env.KVORUM_SEED ?? 20261);

/** The parameters of a property of fast-check: its seed, and how many cases. */
export function runs(count: number): { readonly seed: number; readonly numRuns: number } {
  return { seed: SEED, numRuns: Math.ceil(count) };
}

/** Random numbers from 0 to below a limit, the same for the same seed and series. */
export function randomNumbers(series = 0): (limit: number) => number {
  let state = (SEED + Math.imul(series, 0x9e3779b9)) >>> 0;
  return (limit) => {
    // The generator of Numerical Recipes; its high bits are the random ones.
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

/** Whether tests are run at their full length, which takes minutes each: the deep tier asks for it. */
export const AT_LENGTH = process.env.KVORUM_AT_LENGTH === '1';

/** Declares a test that only the deep tier runs. Guards against data loss and leaks use `it`. */
export function itAtLength(title: string, test: () => unknown): void {
  if (AT_LENGTH) it(title, async () => void (await test()));
}

/** How many random cases of a slow test are tried. The seed of a landing is always the same, so that more of them find little. */
export function cases(count: number): number {
  return AT_LENGTH ? count : Math.ceil(count / 4);
}

/** Every nth entry of a list that takes long; the seed chooses which. The deep tier tries all. */
export function sampleOf<T>(list: readonly T[], step = 4): readonly T[] {
  return AT_LENGTH ? list : list.filter((_, i) => i % step === SEED % Math.min(step, list.length));
}
