import type { FindingType } from '../core/errors/finding-type';

/** Why there is no plan, and what to do instead. */
export interface Refusal {
  /** A stable code, for example `KV8102`. `kvorum explain` has the details. */
  readonly code: string;
  /** The reason, one sentence. */
  readonly reason: string;
  /** The safe alternative. */
  readonly instead: string;
}

/** Creates a refusal with the code of a finding type. */
export function createRejection({ code }: FindingType, reason: string, instead: string): Refusal {
  return { code, reason, instead };
}

/** Whether a value is a refusal. */
export function isRefusal(x: object): x is Refusal {
  return 'instead' in x && 'reason' in x;
}
