import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Sets the variables that the commands of a run inherit.
 * - `KVORUM_RUN_FOLDER`: an empty folder in which they can note what need not be checked again in this run.
 * - `KVORUM_WAIT`: the value of `--wait` in whole seconds, if it was given.
 *
 * @returns A function that removes the folder, and restores the variables.
 */
export function prepareStepEnvironment(waitSeconds: number | undefined): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'kvorum-run-'));
  const earlierWait = process.env.KVORUM_WAIT;
  process.env.KVORUM_RUN_FOLDER = folder;
  if (waitSeconds !== undefined) process.env.KVORUM_WAIT = String(Math.ceil(waitSeconds));
  return () => {
    rmSync(folder, { recursive: true, force: true });
    delete process.env.KVORUM_RUN_FOLDER;
    if (earlierWait === undefined) delete process.env.KVORUM_WAIT;
    else process.env.KVORUM_WAIT = earlierWait;
  };
}
