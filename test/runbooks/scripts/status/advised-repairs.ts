/** The law that each repair which status.sh advises repeats the check. `StatusHosts` applies it to the output of every test. */

/** The scripts that status.sh advises, and that do not end a problem. */
export const NO_REPAIRS = ['back-up-arbiter', 'fetch-backup', 'status'];

const COMMAND = /(?:(?<![./\w])\.\/([a-z-]+)\.sh|kvorum run (?:--\S+ \S+ )*([a-z-]+))((?: --[a-z-]+(?: (?!--)\S+)?)*)/g;

/** The advised runbooks in the output of status.sh that lack `--fixes`. An interrupted run is resumed as it was started. */
export function findUnverifiedRepairs(output: string): readonly string[] {
  const advice = output.replace(/(?:same command|той же командой):\s+\S.*|"id": "runbook-unfinished".*/g, '');
  return advice
    .matchAll(COMMAND)
    .filter(([, script, name = script!, options]) => !NO_REPAIRS.includes(name) && !options!.includes(' --fixes '))
    .map(([command]) => command)
    .toArray();
}

/** Advice without the names of its findings. */
export function withoutFixes(advice: string): string {
  return advice.replace(/ --fixes [\w@,:./-]*\w/g, '');
}
