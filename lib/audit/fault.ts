import type { FindingDetails } from '../core/errors/error';
import type { FindingType } from '../core/errors/finding-type';
import { propertyPath } from '../core/errors/format';
import type { Span } from '../yaml/node';

/** A key, or the number of an item. */
export type PathStep = string | number;

/** A fault of a policy, without the file that it comes from. */
export interface AuditFault {
  readonly type: FindingType;
  /** The way to the value, for example `['rules', 3, 'level']`. */
  readonly path: readonly PathStep[];
  readonly details: Omit<FindingDetails, 'property'>;
  /** Its place in the file. @default - found by the path */
  readonly span?: Span;
}

/** The path of a value as text: `rules[3].level`. */
export function pathText(path: readonly PathStep[]): string {
  return path.reduce<string>((at, step) => (typeof step === 'number' ? `${at}[${step}]` : propertyPath(at, step)), '');
}
