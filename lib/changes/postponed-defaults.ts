/** The environment variable with which a synth leaves out the new defaults that need a runbook. */
export const POSTPONE_DEFAULTS = 'KVORUM_POSTPONE_DEFAULTS';
