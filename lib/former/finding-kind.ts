import { findingType, findingTypes } from '../core';
import type { FindingType } from '../core';

/**
 * The definition of one code.
 *
 * @deprecated Use `FindingType`.
 */
export type FindingKind = FindingType;

/**
 * The type of a code; undefined if no loaded module defines it.
 *
 * @deprecated Use `findingType`.
 */
export const findingKind: (code: string) => FindingType | undefined = findingType;

/**
 * All types of the loaded modules, in the order of their codes.
 *
 * @deprecated Use `findingTypes`.
 */
export const findingKinds: () => readonly FindingType[] = findingTypes;
