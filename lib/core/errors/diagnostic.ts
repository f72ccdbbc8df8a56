import type { IConstruct } from 'constructs';

import { CORE } from './codes';
import type { FindingDetails } from './error';
import { joinErrors, KvorumError, raise } from './error';
import type { FindingType } from './finding-type';
import { show } from './format';

/**
 * A problem in an input: its code and its details. `Place` adds where it is, for inputs that are files. In a program, a diagnostic
 * becomes a `Finding` or a `KvorumError` once its construct is known.
 */
export type Diagnostic<Place = unknown> = Place & {
  readonly type: FindingType;
  readonly details: FindingDetails;
  /** Whether the problem is the property's name rather than its value. */
  readonly isAboutKey?: boolean;
};

/** Creates a diagnostic for a property. */
export function problem(
  type: FindingType,
  property: string,
  message: string,
  more: Pick<FindingDetails, 'given' | 'allowed' | 'fix'> = {},
): Diagnostic {
  return { type, details: { message, property, ...more } };
}

/**
 * Creates the diagnostic for a string that does not match its pattern. For strings that have no schema.
 *
 * @param allowed A description of the pattern.
 */
export function patternProblem(property: string, given: unknown, allowed: string): Diagnostic {
  const message = 'the value does not have the required format';
  return problem(CORE.wrongFormat, property, message, { given: show(given), allowed });
}

/**
 * Throws all problems as one error, if there are any.
 *
 * @param scope The affected construct or its path. Empty for values that belong to no construct.
 */
export function throwIfProblems(scope: IConstruct | string, problems: readonly Diagnostic[]): void {
  if (problems.length > 0)
    raise(joinErrors(problems.map(({ type, details }) => new KvorumError(type, scope, details))));
}
