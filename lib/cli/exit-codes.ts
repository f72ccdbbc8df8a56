/** The exit codes. `kvorum butane` uses butane's exit codes instead. */
export const EXIT = {
  ok: 0,
  failure: 1,
  differences: 2,
  runbookNeeded: 3,
  notAsPlanned: 4,
  unknown: 5,
  wrongUsage: 64,
} as const;

/** The meaning of each exit code. */
export const EXIT_CODES: Readonly<Record<keyof typeof EXIT, string>> = {
  ok: 'success; warnings may have been printed',
  failure: 'errors were found, or the command failed',
  differences:
    '`plan`: there are changes, but none needs a runbook; `diff`: an apply would change objects; `apply`, `destroy`: changes are left for a person',
  runbookNeeded: '`plan`: a change needs a runbook, or is a setting that you change by hand',
  notAsPlanned: '`status`, `verify`, `apply`, `restore`: a cluster has problems, or differs from the program',
  unknown:
    '`status`, `verify`, `apply`, `restore`: a cluster did not respond; `diff`: no permission to read some objects',
  wrongUsage: 'invalid arguments: nothing was done',
};

/** The command's exit code for one of `status.sh`. Of several, the highest counts. */
export function exitCodeOfStatus(status: number | null): number {
  return status === EXIT.ok || status === EXIT.notAsPlanned ? status : EXIT.unknown;
}
