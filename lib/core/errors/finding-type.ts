import { isTolerated } from './emergency';

/**
 * The severity of a finding.
 * - `error`: nothing is written.
 * - `warning`: it is printed and reported, and the synth continues.
 */
export type FindingLevel = 'error' | 'warning';

/** The definition of one code. */
export interface FindingType {
  /** Stable code: `KV` and four digits. Never reused. */
  readonly code: string;
  /** Error or warning. */
  readonly level: FindingLevel;
  /** The problem: one line, lower case. */
  readonly title: string;
  /** Why it matters, in a few sentences, for `docs/errors.md` and `kvorum explain`. */
  readonly explanation: string;
  /**
   * What to change: one line that begins with a verb, lower case, without a final period. A finding can override it
   * with a more specific fix.
   *
   * @default - each finding of the type has its own
   */
  readonly fix?: string;
  /** Where the rule comes from: a schema, a webhook, measured behaviour, or our own advice. */
  readonly source: string;
  /**
   * Whether the platform would accept the input, or the program cannot see everything that decides it. Such errors can
   * be acknowledged, like every warning. Errors that the platform enforces cannot.
   *
   * @default false for an error; a warning is always advice
   */
  readonly advice?: boolean;
  /**
   * Whether some of its findings have a subject, and can therefore be acknowledged.
   *
   * @internal
   */
  readonly _hasSubjects?: boolean;
  /**
   * Whether it is a rule about platform objects, beyond the type and range of each field.
   *
   * @default false
   */
  readonly rule?: boolean;
}

/** A range of codes and the module that defines them. The first two digits tell readers where to look. */
export interface CodeRange {
  /** Name of the module, a folder of `lib/`. */
  readonly room: string;
  /** First number. */
  readonly from: number;
  /** Last number. */
  readonly to: number;
}

/** The code ranges of all modules, in one place so that they never overlap. A module can have several. */
export const CODE_RANGES: readonly CodeRange[] = [
  { room: 'core', from: 1000, to: 1499 },
  { room: 'app', from: 1500, to: 1999 },
  { room: 'topology', from: 2000, to: 2199 },
  { room: 'roles', from: 2200, to: 2499 },
  { room: 'cluster', from: 2500, to: 2999 },
  { room: 'deckhouse', from: 3000, to: 3999 },
  { room: 'audit', from: 4000, to: 4499 },
  { room: 'etcd', from: 4500, to: 4999 },
  { room: 'machine', from: 5000, to: 5659 },
  { room: 'systemd', from: 5660, to: 5699 },
  { room: 'machine', from: 5700, to: 5999 },
  { room: 'balancer', from: 6000, to: 6499 },
  { room: 'kubeadm', from: 6500, to: 6999 },
  { room: 'yandex', from: 7000, to: 7499 },
  { room: 'libvirt', from: 7500, to: 7599 },
  { room: 'operations', from: 8000, to: 8999 },
  { room: 'existing', from: 9000, to: 9199 },
];

// Not enumerable: a modified copy of a type does not count as one of the library's.
const DEFINED = Symbol.for('kvorum/FindingKind');
const kinds = new Map<string, FindingType>();

/**
 * Defines a code. Called once, next to the rule, when its file is loaded.
 *
 * @param module The module that defines it, a name in `CODE_RANGES`.
 * @param type The definition.
 * @returns The type, to be passed to errors and findings.
 * @throws Error if the code is malformed, already used, or outside the module's range. That is a bug in the library.
 */
export function defineFinding(module: string, type: FindingType): FindingType {
  const number = Number(/^KV(\d{4})$/.exec(type.code)?.[1]);
  if (!CODE_RANGES.some((range) => range.room === module && number >= range.from && number <= range.to)) {
    throw new Error(
      `the code ${type.code} is outside the range of the module ${module}: take one of CODE_RANGES. ` +
        "Programs and other libraries do not define types here: they pass an object with a code of their own ('SHOP-1') " +
        'to Findings.report.',
    );
  }
  if (kinds.has(type.code)) {
    throw new Error(`the code ${type.code} is defined twice`);
  }
  // A program must not change whether a code can be acknowledged.
  const frozen = isTolerated(type)
    ? asWarning(type)
    : Object.freeze(Object.defineProperty(type, DEFINED, { value: true }));
  kinds.set(type.code, frozen);
  return frozen;
}

/** The same code as a warning, for a case in which the problem does no harm yet. One acknowledgement covers both. */
export function asWarning(type: FindingType): FindingType {
  return Object.freeze(Object.defineProperty({ ...type, level: 'warning' as const }, DEFINED, { value: true }));
}

/** Whether a type uses a library code but was not defined by any copy of the library. */
export function isForgedType(type: FindingType): boolean {
  return /^KV\d{4}$/i.test(type.code) && !(DEFINED in type);
}

/** The type of a code; undefined if no loaded module defines it. */
export function findingType(code: string): FindingType | undefined {
  return kinds.get(code);
}

/** All types of the loaded modules, in the order of their codes. */
export function findingTypes(): readonly FindingType[] {
  return [...kinds.values()].sort((a, b) => (a.code < b.code ? -1 : 1));
}

/** Whether findings of this type can be acknowledged with a reason. */
export function isAcknowledgeable(type: FindingType): boolean {
  return type.level === 'warning' || type.advice === true;
}

/** Whether at least some findings of this type can be acknowledged. */
export function acceptsAcknowledgement(type: FindingType): boolean {
  return isAcknowledgeable(type) || type._hasSubjects === true;
}
