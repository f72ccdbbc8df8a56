/**
 * The environment variable with which `restore` and the runbook commands run a program again after it has failed. Errors
 * that do not concern its scripts are then warnings, and no manifest is written.
 */
export const EMERGENCY = 'KVORUM_PLAN_EMERGENCY';

/** The file that marks a cluster's output of such a run. */
export const EMERGENCY_FILE = 'emergency.txt';

/** Errors that cannot be acknowledged, but that a running cluster may have lived with. */
const TOLERATED = new Set([
  ...['KV1110', 'KV1510', 'KV1515', 'KV1581', 'KV1582', 'KV3021'],
  ...['KV4530', 'KV4532', 'KV6611', 'KV6670', 'KV6671', 'KV6705', 'KV7021'],
]);

/** A change that the cluster rejects would also reach the scripts that set up hosts. */
const REJECTED_CHANGE = 'KV8511';

export function isEmergency(): boolean {
  return Boolean(process.env[EMERGENCY]);
}

/** Whether this run treats an error as a warning. A rule is about manifests, and advice could be acknowledged anyway. */
export function isTolerated({
  code,
  advice,
  rule,
}: {
  readonly code: string;
  readonly advice?: boolean;
  readonly rule?: boolean;
}): boolean {
  return isEmergency() && code !== REJECTED_CHANGE && (advice === true || rule === true || TOLERATED.has(code));
}
