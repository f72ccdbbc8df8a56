import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import type { FindingDetails } from '../core/errors/error';
import { KvorumError, raise } from '../core/errors/error';
import type { FindingType } from '../core/errors/finding-type';
import { findingType, isAcknowledgeable } from '../core/errors/finding-type';
import { show } from '../core/errors/format';
import { isPlain } from '../core/schema/check-schema';
import type { PolicyPlace } from './policy-place';

/**
 * Returns the problems that are not acknowledged, and the acknowledgements that match no problem.
 *
 * @param accepted The acknowledged codes, with their reasons.
 * @param others Problems that were acknowledged earlier.
 */
export function validateOpen(
  problems: readonly Diagnostic<PolicyPlace>[],
  accepted: Readonly<Record<string, string>>,
  others: readonly Diagnostic<PolicyPlace>[] = [],
): readonly Diagnostic<PolicyPlace>[] {
  const codes = new Set([...others, ...problems].map(({ type }) => type.code));
  const unused = Object.keys(accepted).filter((code) => !codes.has(code));
  const open = problems.filter(({ type }) => !Object.hasOwn(accepted, type.code));
  return [...open, ...unused.map(unusedAcknowledgement)];
}

/** The warning about an acknowledgement that matches nothing. */
export function unusedAcknowledgement(code: string): Diagnostic<PolicyPlace> {
  const details = { message: `the acknowledgement of ${code} matches no finding`, given: code };
  return { type: CORE.unusedAcknowledgement, path: [], details };
}

/**
 * Validates the acknowledged codes and their reasons.
 *
 * @throws KV1001 to KV1003, as `Findings.acknowledge`, and KV1203 for a value that is not an object.
 */
export function validateAcknowledgements(given: unknown): Readonly<Record<string, string>> {
  if (given === undefined) return {};
  const refuse = (type: FindingType, details: FindingDetails): never =>
    raise(new KvorumError(type, undefined, { ...details, property: 'acknowledge' }));
  if (!isPlain(given)) return refuse(CORE.wrongType, { message: 'the value is not an object', given: show(given) });
  for (const [code, reason] of Object.entries(given)) {
    const type = findingType(code);
    if (type === undefined) refuse(CORE.unknownCode, { message: 'the code does not exist', given: show(code) });
    else if (!isAcknowledgeable(type)) {
      refuse(CORE.notAcknowledgeable, { message: `${code} cannot be acknowledged: ${type.title}`, given: code });
    }
    if (typeof reason !== 'string' || reason.trim() === '') {
      refuse(CORE.emptyReason, { message: `the acknowledgement of ${code} has no reason` });
    }
  }
  return given as Readonly<Record<string, string>>;
}
