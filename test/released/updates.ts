/** Runs recorded programs with this checkout, as their users would after `npm install`. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Change, ClusterRecord } from 'kvorum/operations';
import { Lock } from 'kvorum/operations';

import type { Ended } from '../cli/kvorum';
import { must } from '../judges/run';
import { buildDeclarations, checkout, run } from '../package/built';
import { textsBelow } from '../support/folders';
import type { Stacks } from './addresses';
import { readLists, releasedPath } from './releases';

/** What scripts/run-with-locks.cjs records of a program. */
export interface Result {
  /** The codes of the error that stopped it, or the whole error. Empty if it succeeded. */
  readonly error: string;
  readonly stacks: Stacks;
  /** The apps that wrote a cluster: the name of the lock, and the content of each shape.json. */
  readonly apps: readonly { readonly lock: string; readonly shapes: readonly string[] }[];
  /** Undefined if the program reads the environment or files. The plan then cannot tell who made a change. */
  readonly digest?: string;
  readonly updates: readonly Update[];
}

/** The commands that were run for one lock, and the lock afterwards. */
interface Update {
  readonly lock: string;
  readonly json: Ended;
  readonly plan: Ended;
  readonly accept: Ended;
  readonly accepted: string;
}

export type Results = Readonly<Record<string, Result>>;

/** A new folder in the checkout, from which programs can import the package by its name. */
export function newProgramFolder(): string {
  mkdirSync(join(checkout, 'temp'), { recursive: true });
  return mkdtempSync(join(checkout, 'temp/released-'));
}

/** Copies those of a release's programs and locks that pass a filter. */
export function copyRelease(release: string, folder: string, isWanted: (path: string) => boolean): void {
  for (const name of ['programs', 'locks']) {
    const from = releasedPath(release, name);
    const filter = (path: string): boolean => path === from || isWanted(path.slice(from.length + 1));
    cpSync(from, join(folder, name), { recursive: true, filter });
  }
}

/** Runs the `programs` of some folders with their `locks`. Returns the results for each folder. */
export async function runPrograms(folders: readonly string[]): Promise<readonly Results[]> {
  const script = join(checkout, 'scripts/run-with-locks.cjs');
  await must(process.execPath, [script, 'update', ...folders], { env: process.env as Record<string, string> });
  return folders.map((folder) => JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8')));
}

/** Compiles all programs below a folder strictly, against the package's declarations. */
export function compilePrograms(folder: string) {
  buildDeclarations();
  const project = { extends: releasedPath('tsconfig.json'), include: ['.'] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(project));
  return run(process.execPath, [join(checkout, 'node_modules/typescript/bin/tsc'), '--pretty', 'false'], folder);
}

export function recordsIn(text: string): readonly ClusterRecord[] {
  const lock = Lock.parse(text);
  return lock.clusters.map((name) => lock.cluster(name)!);
}

function changesOf({ json }: Update): readonly (Change & { readonly cluster: string })[] {
  const plans: { cluster: string; changes: Change[] }[] = JSON.parse(json.out || '[]');
  return plans.flatMap(({ cluster, changes }) => changes.map((change) => ({ ...change, cluster })));
}

/** A program's error codes and plan rows, without wording and library versions. */
function summarize({ error, updates }: Result): readonly string[] {
  const rows = updates.flatMap(changesOf).map(({ cluster, subject, property, before, after, effect, runbook }) => {
    const values = [before, after].map((value) => JSON.stringify(value) ?? 'unset').join(' -> ');
    const hasValues = property !== undefined && (before !== undefined || after !== undefined);
    const what = [subject, property, hasValues && values].filter(Boolean).join(' ');
    return `${cluster}: ${what}: ${effect}${runbook === undefined ? '' : `, by ${runbook}`}`;
  });
  return error === '' ? rows : [`fails with ${error}`, ...rows];
}

/** Compares the programs' plans with those in one of a release's files. UPDATE_PLANS=1 writes the file first. */
export function expectStoredPlans(release: string, file: string, results: Results): void {
  const plans = Object.fromEntries(Object.entries(results).map(([program, result]) => [program, summarize(result)]));
  if (process.env.UPDATE_PLANS === '1') {
    writeFileSync(releasedPath(release, file), `${JSON.stringify(plans, undefined, 2)}\n`);
  }
  expect(plans).toEqual(readLists(release, file));
}

/** The stored values that no plan compares. They must not be reworded either. */
function uncomparedValues({ route, fields }: ClusterRecord): object {
  const obstacles = Object.entries(fields).filter(([, { obstacle }]) => obstacle !== undefined);
  return { ...(route && { route }), fields: Object.fromEntries(obstacles) };
}

/** Only these new defaults may need a runbook: they give way to any other. */
const POSTPONED_DEFAULTS = ['audit', 'certificateRenewal', 'drainWatches', 'signingCa'];

/** Checks what must hold for a program whatever its stored plan is. */
export function expectAcceptedUpdate(release: string, program: string, { digest, updates }: Result): void {
  const locks = textsBelow(releasedPath(release, 'locks', program));
  expect(updates.map(({ lock }) => lock)).toEqual(Object.keys(locks));

  for (const update of updates) {
    const { lock, json, plan, accept, accepted } = update;
    const before = recordsIn(locks[lock]!);
    const rows = changesOf(update);
    expect(json.err).toBe('');
    // Nobody has to confirm a virtual IP that the lock has.
    if (locks[lock]!.includes('"virtualIp"')) expect(plan.out).not.toContain('endpointNames');
    const isEdited = before.some((record) => record.program !== undefined && record.program !== digest);
    // Without the program's digest in the lock, a changed value could be anybody's.
    const hasValues = rows.some(({ property, effect }) => property !== undefined && effect !== 'not compared');
    const isAttributed = digest !== undefined && !(hasValues && before.some(({ program }) => program === undefined));
    if (isAttributed && !isEdited) expect(rows.filter(({ madeBy }) => madeBy === undefined)).toEqual([]);
    if (!isAttributed && rows.length > 0) expect(plan.out).toContain('may come from the update');
    const waiting = rows.filter(({ effect }) => effect === 'needs a runbook');
    expect(waiting.filter(({ property }) => !POSTPONED_DEFAULTS.includes(property))).toEqual([]);
    expect(plan).toMatchObject({ code: waiting.length > 0 ? 3 : rows.length > 0 ? 2 : 0, err: '' });
    expect(accept).toMatchObject({ code: 0, err: '' });
    expect(recordsIn(accepted)).toMatchObject(before.map(uncomparedValues));
  }
}
