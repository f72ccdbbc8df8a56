import { isPlain } from '../core/schema/type-guards';
import type { Change } from './change';

/** The format version of `plan.json`. */
export const PLAN_VERSION = 1;

/** The content of a cluster's `plan.json`. */
export interface WrittenPlan {
  /**
   * The format version.
   *
   * @default - 1
   */
  readonly version?: number;
  /** A digest of the lock's cluster record that the program was compared with. */
  readonly deployed: string;
  /** A digest of the cluster as the program describes it. */
  readonly wanted: string;
  /** The changes. */
  readonly changes: readonly Change[];
  /** The runbooks that the changes need, each with the last line of a completed journal. Null if it has no plan yet. */
  readonly runbooks: Readonly<Record<string, string | null>>;
  /**
   * Other last lines that are also accepted. They come from scripts that an earlier library version wrote for the same
   * change.
   *
   * @default - none
   */
  readonly earlier?: Readonly<Record<string, readonly string[]>>;
}

/** Parses `plan.json`. Undefined if it is invalid. The file is not committed, and the next synth rewrites it. */
export function planOf(text: string): WrittenPlan | undefined {
  try {
    const plan = JSON.parse(text) as unknown;
    return isPlain(plan) && isPlain(plan.runbooks) && Array.isArray(plan.changes)
      ? (plan as unknown as WrittenPlan)
      : undefined;
  } catch {
    return undefined;
  }
}
