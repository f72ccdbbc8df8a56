import { CORE } from '../core/errors/codes';
import { KvorumError } from '../core/errors/error';
import { show } from '../core/errors/format';
import { AuditPolicy } from './policy';

/**
 * Validates a prop that must be an audit policy.
 *
 * @param path The construct.
 * @param property The prop.
 * @param value What was given.
 * @returns The error KV1203, or undefined when the value is a policy.
 */
export function auditPolicyProblem(path: string, property: string, value: unknown): KvorumError | undefined {
  if (AuditPolicy.isAuditPolicy(value)) return undefined;
  const details = { message: 'the value is not an audit policy', property, given: show(value) };
  return new KvorumError(CORE.wrongType, path, { ...details, allowed: 'an AuditPolicy of kvorum/audit' });
}
