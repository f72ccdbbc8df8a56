import type { FindingDetails } from '../core/errors/error';
import type { FindingType } from '../core/errors/finding-type';
import { propertyPath } from '../core/errors/format';
import type { Span } from '../yaml/node';

/** A key, or the number of an item. */
export type PathStep = string | number;

/** The path of a value as text: `rules[3].level`. */
export function pathText(path: readonly PathStep[]): string {
  return path.reduce<string>((at, step) => (typeof step === 'number' ? `${at}[${step}]` : propertyPath(at, step)), '');
}
