import { globSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Construct } from 'constructs';
import { ClusterApp } from 'kvorum';
import type { StaticNodeGroupProps } from 'kvorum/deckhouse';
import { DeckhouseRelease, StaticNodeGroup } from 'kvorum/deckhouse';

import type { Change } from '../../../lib/changes/change';
import { PLAN_FOLDER } from '../../../lib/app/planned-app';
import { kvorum } from '../../cli/kvorum';
import type { Program } from '../changed-programs';

export const release = DeckhouseRelease.V1_76;

export function workers(scope: Construct, count: number, name = 'worker', props: StaticNodeGroupProps = {}): void {
  new StaticNodeGroup(scope, name, { release, count, ...props });
}

export function appOf(program: Program, lock: string): ClusterApp {
  const app = ClusterApp.forTesting({ lock });
  program(app);
  return app;
}

/** Runs `kvorum accept` on the output of a program, and returns the text of the lock. */
export function accept(program: Program, lock: string, ...options: readonly string[]): string {
  const app = appOf(program, lock);
  app.synth();
  expect(kvorum('accept', ...options, '--lock', lock, '--output', app.kvorumOutdir)).toMatchObject({
    code: 0,
    err: '',
  });
  return readFileSync(lock, 'utf8');
}

/** The codes with which the synth of a program stops. */
export function errorsOf(program: Program, lock: string): readonly string[] {
  try {
    appOf(program, lock).render();
    return [];
  } catch (e) {
    const { all } = e as { all?: readonly { code: string }[] };
    if (all === undefined) throw e;
    return [...new Set(all.map(({ code }) => code))];
  }
}

/** The rows of each entry of the lock, from a run as `kvorum plan` starts it. */
export function rowsOf(program: Program, lock: string, folder: string): Record<string, readonly Change[]> {
  const place = mkdtempSync(join(folder, 'plan-'));
  process.env[PLAN_FOLDER] = place;
  try {
    appOf(program, lock).synth();
  } catch (e) {
    if ((e as { all?: readonly { code: string }[] }).all?.some(({ code }) => code !== 'KV8511') ?? true) throw e;
  } finally {
    delete process.env[PLAN_FOLDER];
  }
  const plans = globSync('*/*/plan.json', { cwd: place }).map((file) => {
    const { changes } = JSON.parse(readFileSync(join(place, file), 'utf8')) as { changes: readonly Change[] };
    return [file.split('/')[1]!, changes] as const;
  });
  return Object.fromEntries(plans);
}
