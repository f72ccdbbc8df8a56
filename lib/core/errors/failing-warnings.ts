import { isSwitchedOn } from '../settings';
import { isEmergency } from './emergency';
import { KvorumError } from './error';
import type { Finding } from './finding';

const FAIL_ON_WARNINGS = 'KVORUM_FAIL_ON_WARNINGS';

/** The warnings as errors, if `KVORUM_FAIL_ON_WARNINGS` is set. They never stop a repair. */
export function toFailures(warnings: readonly Finding[]): readonly KvorumError[] {
  if (!isSwitchedOn(FAIL_ON_WARNINGS) || isEmergency()) return [];
  return warnings.map(({ type, scope, details }) => {
    const message = `${details.message} (a warning, which ${FAIL_ON_WARNINGS} makes an error)`;
    return new KvorumError(type, scope, { ...details, message });
  });
}
