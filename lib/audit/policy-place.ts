import { propertyPath } from '../core/errors/format';
import type { Span } from '../yaml/node';

/** A key or a list index. */
export type PathStep = string | number;

/** The place of a diagnostic in an audit policy. */
export interface PolicyPlace {
  /** The path to the value, for example `['rules', 3, 'level']`. */
  readonly path: readonly PathStep[];
  /** Its position in the file. @default - looked up by the path */
  readonly span?: Span;
}

/** The path of a value as text: `rules[3].level`. */
export function pathText(path: readonly PathStep[]): string {
  return path.reduce<string>((at, step) => (typeof step === 'number' ? `${at}[${step}]` : propertyPath(at, step)), '');
}
