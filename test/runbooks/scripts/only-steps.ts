/** A script with only the steps whose IDs match. */
export function onlySteps(script: string, ids: RegExp): string {
  return script.replace(/^step ([a-z0-9.-]+) .*$/gm, (line, id: string) => (ids.test(id) ? line : ':'));
}
