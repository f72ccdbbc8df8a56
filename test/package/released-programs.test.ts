/**
 * A program that was written against a released version compiles and runs with today's library, and writes the same.
 *
 * `test/released/COMMIT/programs` holds the examples of a release, the programs of its pages, and some more that use what pages do
 * not; `written` has what each of them wrote. `scripts/add-release.mjs` makes such a folder. What is meant to differ is a row of
 * `test/released/meant.ts`.
 */
import { spawn } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { differencesOf } from '../released/differences';
import { MEANT } from '../released/meant';
import { releasedPath, releasesWith, resultsOf, writtenByRelease } from '../released/releases';
import { writtenOf } from '../released/written';
import type { Outcome } from '../released/written';
import { checkout } from './built';

const releases = releasesWith('programs');

/** The differences of each release, as `PROGRAM: DIFFERENCE`. */
const found = new Map<string, readonly string[]>();

beforeAll(async () => {
  const compiled = printedBy('node_modules/typescript/bin/tsc', '--project', releasedPath(), '--pretty', 'false');
  for (const release of releases) {
    const outcomes = await resultsOf<Outcome>('scripts/run-programs.cjs', releasedPath(release, 'programs'));
    found.set(release, ranOtherwise(release, outcomes));
  }
  const faults = await compiled;
  for (const release of releases) found.set(release, [...(found.get(release) ?? []), ...notCompiled(release, faults)]);
});

/** What a script of this checkout prints to stdout, once it has ended. */
function printedBy(script: string, ...args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    const stdio = ['ignore', 'pipe', 'ignore'] as const;
    const child = spawn(process.execPath, [join(checkout, script), ...args], { cwd: checkout, stdio: [...stdio] });
    let printed = '';
    child.stdout?.setEncoding('utf8').on('data', (text: string) => (printed += text));
    child.on('error', reject).on('close', () => resolve(printed));
  });
}

function ranOtherwise(release: string, outcomes: Readonly<Record<string, Outcome>>): readonly string[] {
  return Object.entries(outcomes).flatMap(([program, outcome]) => {
    const written = writtenByRelease(release, program);
    return differencesOf(written, writtenOf(outcome)).map((difference) => `${program}: ${difference}`);
  });
}

function notCompiled(release: string, faults: string): readonly string[] {
  const lines = faults.matchAll(/^test\/released\/(\w+)\/programs\/(\S+)\((\d+),\d+\): error (TS\d+: .*)$/gm);
  return [...lines].flatMap(([, at, program, line, fault]) =>
    at === release ? [`${program}: does not compile: ${fault} (line ${line})`] : [],
  );
}

const isMeant = (difference: string): boolean => MEANT.some((row) => row.difference.test(difference));

it('there are releases, and programs for each', () => {
  expect(releases.length).toBeGreaterThan(1);
  for (const release of releases) {
    const programs = readdirSync(releasedPath(release, 'written'), { recursive: true, encoding: 'utf8' });
    expect(programs.length).toBeGreaterThan(100);
  }
});

it.each(releases)('programs of %s compile, run, and write the same output', (release) => {
  expect(found.get(release)?.filter((difference) => !isMeant(difference))).toEqual([]);
});

it('every intended difference occurs', () => {
  const all = [...found.values()].flat();
  const rows = MEANT.filter((row) => !all.some((difference) => row.difference.test(difference)));
  expect(rows.map(({ difference, why }) => `${String(difference)}: ${why}`)).toEqual([]);
});
