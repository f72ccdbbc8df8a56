// kvorum/core, plus the names that programs for earlier releases import from it.
export * from '../core';
export { findingKind, findingKinds } from './finding-kind';
export type { FindingKind } from './finding-kind';
