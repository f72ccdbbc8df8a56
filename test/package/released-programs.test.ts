/**
 * A program that was written against a released version compiles and runs with today's library, and writes the same.
 *
 * docs/contributing/compatibility.md describes test/released.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { differencesOf } from '../released/differences';
import { MEANT } from '../released/meant';
import { newProgramFolder, programsOf, releasedPath, resultsOf, writtenByRelease } from '../released/releases';
import { compareScript } from '../released/scripts';
import type { ScriptRecord } from '../released/scripts';
import { filesOf, listReleases, unpack } from '../released/store';
import { writtenOf } from '../released/written';
import type { Outcome } from '../released/written';
import { removeFolder } from '../support/folders';
import { buildDeclarations, checkout, run } from './built';

const releases = listReleases();
const folder = newProgramFolder();

/** Today's outcome of each program, by its sources. A program that several releases have is compiled and run once. */
const outcomes = new Map<string, Outcome>();
const keyOf = (sources: object): string => Object.values(sources).join('\0');
/** The differences of each release, as `PROGRAM: DIFFERENCE`. */
const found = new Map<string, readonly string[]>();

beforeAll(async () => {
  for (const release of releases) {
    const programs = [...programsOf(release)].filter(([, sources]) => !outcomes.has(keyOf(sources)));
    for (const [, sources] of programs) unpack(sources, join(folder, release));
    const results = await resultsOf<Outcome>('scripts/run-programs.cjs', join(folder, release));
    for (const [program, sources] of programs) outcomes.set(keyOf(sources), results[program]);
    found.set(release, [...compareOutput(release), ...compareScripts(release)]);
  }
  found.set('compiler', compile());
});
afterAll(() => removeFolder(folder));

function compareOutput(release: string): readonly string[] {
  return [...programsOf(release)].flatMap(([program, sources]) => {
    const now = writtenOf(outcomes.get(keyOf(sources))!);
    return differencesOf(writtenByRelease(release, program), now).map((difference) => `${program}: ${difference}`);
  });
}

/** The recorded scripts of a release, each with the text that its program writes today. */
function scriptsOf(release: string) {
  const records: ScriptRecord[] = JSON.parse(filesOf(release, 'scripts')['runs.json']);
  const programs = programsOf(release);
  return records.map((record) => {
    const { files } = outcomes.get(keyOf(programs.get(record.program)!))!;
    return { record, text: files.find(([path]) => path === record.path)?.[2] ?? '' };
  });
}

function compareScripts(release: string): readonly string[] {
  return scriptsOf(release).flatMap(({ record, text }) =>
    compareScript(record, text).map((difference) => `${record.program}: ${difference}`),
  );
}

function compile(): readonly string[] {
  buildDeclarations();
  const project = { extends: releasedPath('tsconfig.json'), include: ['.', releasedPath('options')] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(project));
  const { stdout } = run(
    process.execPath,
    [join(checkout, 'node_modules/typescript/bin/tsc'), '--pretty', 'false'],
    folder,
  );
  const errors = stdout.match(/^\S.*/gm) ?? [];
  return errors.map((line) =>
    line.replace(/^(\w+)\/(\S+)\((\d+),\d+\): error (.*)/, '$2: does not compile: $4 ($1, line $3)'),
  );
}

const isMeant = (difference: string): boolean => MEANT.some((row) => row.difference.test(difference));

it('there are releases, and programs for each', () => {
  expect(releases.length).toBeGreaterThan(1);
  for (const release of releases) expect(programsOf(release).size).toBeGreaterThan(80);
});

it('the programs compile', () => {
  expect(found.get('compiler')?.filter((difference) => !isMeant(difference))).toEqual([]);
});

it.each(releases)('programs of %s write the same output, and scripts with the same flags and exit codes', (release) => {
  expect(found.get(release)?.filter((difference) => !isMeant(difference))).toEqual([]);
});

it.each([
  ['is empty', () => '', '--no-such-flag: exit code 10 -> exit code 0'],
  [
    'has lost a flag',
    (text) => text.replace('--force)', '--forced)'),
    '--force: exit code 10 -> exit code 10, unknown flag',
  ],
  ['has another exit code', (text) => `trap 'exit 3' EXIT\n${text}`, '--help: exit code 0 -> exit code 3'],
])('an apply.sh that %s is not accepted', (_, damage, difference) => {
  const { record, text } = scriptsOf('03fc6b7').find((script) => script.record.path.endsWith('/libvirt/apply.sh'))!;
  expect(compareScript(record, damage(text)).filter((one) => !isMeant(one))).toContain(`${record.path} ${difference}`);
});

it('every intended difference occurs', () => {
  const all = [...found.values()].flat();
  const rows = MEANT.filter((row) => !all.some((difference) => row.difference.test(difference)));
  expect(rows.map(({ difference, why }) => `${String(difference)}: ${why}`)).toEqual([]);
});

it("an installer's new code does not hide a change of what it delivers", () => {
  const [name, text] = [...writtenByRelease('4366695', 'pages/kubeadm-1.ts')].find(([path]) =>
    path.endsWith('/install.sh 600'),
  )!;
  const unmeant = (now: string) =>
    differencesOf(new Map([[name, text]]), new Map([[name, now]])).filter((one) => !isMeant(one));
  const rewritten = text.replace('\n', '\n# A new line.\n');
  expect(unmeant(rewritten)).toEqual([]);
  expect(unmeant(rewritten.replace('ca.key 600', 'ca.key 644'))).toEqual([
    expect.stringMatching(/ca\.key 600.* is gone$/),
    expect.stringMatching(/ca\.key 644.* is new$/),
  ]);
});
