import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { TerminalStyle } from '../../core/terminal/style';
import { styleVariables } from '../../core/terminal/style';

/**
 * Sets the variables that the commands of a run inherit: the terminal's style, and
 * - `KVORUM_RUN`: the words that start a runbook, for their advice.
 * - `KVORUM_RUN_FOLDER`: an empty folder in which they can note what need not be checked again in this run.
 * - `KVORUM_WAIT`: the value of `--wait` in whole seconds, if it was given.
 *
 * @returns A function that removes the folder, and restores the variables.
 */
export function prepareStepEnvironment(
  runPrefix: string,
  waitSeconds: number | undefined,
  style: TerminalStyle,
): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'kvorum-run-'));
  const variables = {
    ...styleVariables(style),
    KVORUM_RUN: runPrefix,
    KVORUM_RUN_FOLDER: folder,
    ...(waitSeconds !== undefined && { KVORUM_WAIT: String(Math.ceil(waitSeconds)) }),
  };
  const earlier = { ...process.env };
  Object.assign(process.env, variables);
  return () => {
    rmSync(folder, { recursive: true, force: true });
    for (const name of Object.keys(variables)) {
      if (earlier[name] === undefined) Reflect.deleteProperty(process.env, name);
      else process.env[name] = earlier[name];
    }
  };
}
