import { CORE } from '../errors/codes';
import type { Diagnostic } from '../errors/diagnostic';
import type { AnyField, Availability } from './schema';

/** The release of a platform that an object is checked against. */
export interface Target {
  /** The name of the target in messages, for example `Deckhouse 1.76`. */
  readonly name: string;
  /** Whether the target is this release or a later one. */
  isAtLeast(release: string): boolean;
  /** The version of a module's settings. @default - the object is not module settings */
  readonly settings?: number;
  /** Whether the target is newer than the schemas, so that unknown fields and values may be valid. @default false */
  readonly isNewerThanKnown?: boolean;
}

export function isRequiredBy(target: Target, field: AnyField): boolean {
  const { required, optionalSince } = field;
  return (required || (optionalSince !== undefined && !target.isAtLeast(optionalSince))) && isKnownTo(target, field);
}

/** Whether a target has a field or value. */
export function isKnownTo(target: Target, { since, until, settings }: Availability): boolean {
  const version = target.settings;
  return (
    (since === undefined || target.isAtLeast(since)) &&
    (until === undefined || !target.isAtLeast(until)) &&
    (settings === undefined ||
      version === undefined ||
      (version >= settings[0] && version <= (settings[1] ?? Infinity)))
  );
}

/**
 * Creates the diagnostic for a field or value that a target does not have.
 *
 * @param what Its description: `the field x`.
 */
export function unavailableProblem(
  target: Target,
  { since, until, settings, instead }: Availability,
  what: string,
): Diagnostic {
  const rest = { given: target.name, ...(instead !== undefined && { fix: instead }) };
  if (since !== undefined && !target.isAtLeast(since)) {
    const message = `${what} is available from release ${since}`;
    return { type: CORE.notYetKnown, details: { message, allowed: `${since} and later`, ...rest } };
  }
  if (until !== undefined && target.isAtLeast(until)) {
    const message = `${what} was removed in release ${until}`;
    return { type: CORE.noLongerKnown, details: { message, allowed: `releases before ${until}`, ...rest } };
  }
  const [first, last] = settings ?? [0];
  const allowed =
    last === undefined
      ? `version ${first} and later`
      : first === last
        ? `version ${first}`
        : `versions ${first} to ${last}`;
  const message = `${what} is not in version ${target.settings} of the settings`;
  const type = (target.settings ?? 0) < first ? CORE.notYetKnown : CORE.noLongerKnown;
  return { type, details: { message, allowed, ...rest } };
}
