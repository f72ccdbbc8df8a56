/** The work of operators of Deckhouse, by runbooks as they are written, on a platform that tests play. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Program } from '../../cluster/changed-programs';
import { adopted, changed } from '../../cluster/changed-programs';
import type { StaticPlatform } from '../../judges/deckhouse/static-platform';
import type { Outcome } from '../../judges/run';
import { until } from '../../judges/run';
import { givingUpOn, repeatedSteps, withShortPauses } from './runbooks-on-etcd';

/**
 * Changes a program, applies what it writes for as long as the runbook is not done, and takes the runbook to the operator.
 *
 * @param folder A folder for the lock.
 * @returns The path of `scale-masters.sh`.
 */
export async function changeMasters(
  platform: StaticPlatform,
  folder: string,
  before: Program,
  after: Program,
): Promise<string> {
  // A lock that is there already would stay as it is.
  const { app } = changed(after, adopted(before, mkdtempSync(join(folder, 'lock-'))));
  await platform.applyAsAdmin(app.outdir);
  const operator = join(platform.hosts.folder, 'operator');
  rmSync(join(operator, 'scale-masters'), { recursive: true, force: true });
  cpSync(join(app.kvorumOutdir, 'prod/runbooks'), operator, { recursive: true });
  const path = join(operator, 'scale-masters.sh');
  writeFileSync(path, withShortPauses(readFileSync(path, 'utf8')));
  return path;
}

/** The same runbook for people without patience: each step waits for three seconds at most. */
export function hasty(path: string): string {
  const copy = path.replace(/\.sh$/, '-hasty.sh');
  const script = readFileSync(path, 'utf8').replace(/^(step \S+ \S+) \d+/gm, '$1 3');
  writeFileSync(
    copy,
    script.replace('manifests=${0%.sh}', 'manifests=${0%-hasty.sh}').replace('--timeout=300s', '--timeout=1s'),
  );
  return copy;
}

/** A run ends, says why, and no master has come or gone. */
export async function expectStop(platform: StaticPlatform, run: Promise<Outcome>, why: string): Promise<void> {
  const before = [...platform.deeds];
  const { code, stdout, stderr } = await run;
  expect(`${stdout}${stderr}`).toContain(why);
  expect([10, 20, 30]).toContain(code);
  expect(platform.deeds).toEqual(before);
}

/** A runbook waits for this reason until it gives up, and no master has come or gone. */
export async function expectGivesUp(platform: StaticPlatform, path: string, why: string): Promise<void> {
  const script = readFileSync(path, 'utf8');
  // It finds its manifests by its own name.
  writeFileSync(path, givingUpOn(why, script));
  try {
    await expectStop(platform, platform.hosts.operate(path), why);
  } finally {
    writeFileSync(path, script);
  }
}

/** A finished runbook finds nothing to do. */
export async function expectNothingLeft(
  { hosts }: StaticPlatform,
  path: string,
  args: readonly string[] = [],
): Promise<void> {
  const again = await hosts.operate(path, args);
  expect([again.code, repeatedSteps(again.stdout)]).toEqual([0, []]);
}

/** A runbook does its work, and a second run finds nothing to do. */
export async function expectDone(
  platform: StaticPlatform,
  path: string,
  args: readonly string[] = [],
  typed?: string,
): Promise<void> {
  const { code, stdout, stderr } = await platform.hosts.operate(path, args, typed);
  expect([code, `${stdout}${stderr}`]).toEqual([0, expect.stringContaining('ok ')]);
  await expectNothingLeft(platform, path, args);
}

/** Waits until the script that runs names a step. */
export function untilNamed({ hosts }: StaticPlatform, step: string): Promise<void> {
  return until(`the script names ${step}`, () => hosts.said.includes(`  ${step}:`));
}
