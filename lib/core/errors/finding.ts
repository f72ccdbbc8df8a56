import type { IConstruct } from 'constructs';

import { isConstruct } from '../construct-path';
import type { FindingDetails, KvorumError } from './error';
import type { FindingType } from './finding-type';

/** One finding of a synth: its type, its construct and its details. */
export interface Finding {
  /** The definition of the code. */
  readonly type: FindingType;
  /** The construct that the finding is about. */
  readonly scope: IConstruct;
  /** The problem and its details. */
  readonly details: FindingDetails;
}

/** A finding that was accepted, and why. */
export interface AcknowledgedFinding extends Finding {
  /** The reason for accepting it. */
  readonly reason: string;
  /** Path of the construct on which it was acknowledged. */
  readonly acknowledgedAt: string;
}

/** The findings of all checks of a tree, grouped by severity. */
export interface FindingSet {
  /** Errors. Nothing is written while there are any. */
  readonly errors: readonly KvorumError[];
  /** Warnings that are not acknowledged. */
  readonly warnings: readonly Finding[];
  /** Acknowledged warnings, and acknowledged errors that are our own advice. */
  readonly acknowledged: readonly AcknowledgedFinding[];
}

/**
 * A check that runs at synth, when the whole tree is known.
 *
 * @returns The problems found, or an empty list.
 */
export type FindingCheck = () => readonly Finding[];

/** The narrowest acknowledgement of a finding: `CODE:subject`, or its code if it has no subject. */
export function qualifiedCode({ type, details }: Pick<Finding, 'type' | 'details'>): string {
  return details.subject === undefined ? type.code : `${type.code}:${details.subject}`;
}

/** The reason why a value is not a finding, or undefined if it is valid. */
export function problemOf(finding: unknown): string | undefined {
  const { type, scope, details } = (finding ?? {}) as { readonly [K in keyof Finding]?: Partial<Finding[K]> | null };
  if (typeof type?.code !== 'string' || typeof type.explanation !== 'string')
    return 'the type of a finding is not a FindingType';
  if (type.level !== 'error' && type.level !== 'warning') return 'the level of a finding is neither error nor warning';
  if (!isConstruct(scope)) return 'the scope of a finding is not a construct';
  const { message, ...others } = (details ?? {}) as Readonly<Record<string, unknown>>;
  const areTexts = Object.values(others).every((text) => text === undefined || typeof text === 'string');
  return typeof message === 'string' && areTexts
    ? undefined
    : 'the details of a finding are not strings, or lack a message';
}
