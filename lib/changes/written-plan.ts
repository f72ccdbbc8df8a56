import { isPlain } from '../core/schema/type-guards';
import type { Change } from './change';

/** The version of the form of `plan.json`. */
export const PLAN_VERSION = 1;

/** The content of `plan.json` of a cluster. */
export interface WrittenPlan {
  /**
   * The version of its form.
   *
   * @default - 1
   */
  readonly version?: number;
  /** A digest of the cluster in the lock with which the program was compared. */
  readonly deployed: string;
  /** A digest of the cluster as the program has it. */
  readonly wanted: string;
  /** The changes. */
  readonly changes: readonly Change[];
  /** The runbooks that they need, each with the last line of its journal once it is done; null where there is none yet. */
  readonly runbooks: Readonly<Record<string, string | null>>;
  /**
   * The last lines of other journals that count as well: of scripts that an earlier version of the library wrote for the same change.
   *
   * @default - none
   */
  readonly earlier?: Readonly<Record<string, readonly string[]>>;
}

/** Reads the text of `plan.json`; undefined for one that is not. Nobody commits it: the next synth writes it again. */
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
