/** A script with only the steps whose IDs match. The others keep their arguments, which may have several lines. */
export function onlySteps(script: string, ids: RegExp): string {
  return script.replace(/^step ([a-z0-9.-]+) .*$/gm, (line, id: string) => (ids.test(id) ? line : `: ${line}`));
}
