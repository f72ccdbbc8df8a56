/**
 * A program that follows the last release's user docs compiles, runs and gives a known plan with this checkout.
 *
 * docs/contributing/compatibility.md describes test/released, and what to do if this test fails.
 */
import { globSync, readFileSync } from 'node:fs';

import { findLostAddresses } from '../released/addresses';
import { copyLastPrograms, LAST } from '../released/last-programs';
import { isOwn, listReleases, readLists, releasedPath, releasesWith } from '../released/releases';
import type { Results } from '../released/updates';
import {
  compilePrograms,
  expectAcceptedUpdate,
  expectStoredPlans,
  newProgramFolder,
  runPrograms,
} from '../released/updates';
import { removeFolder } from '../support/folders';

const programs = globSync(['*.ts', 'docs/**/*.ts', '{examples,import,init}/*'], {
  cwd: releasedPath(LAST, 'programs'),
}).map((path) => path.replace(/\.ts$/, ''));
const folder = newProgramFolder();
let results: Results;

beforeAll(async () => {
  copyLastPrograms(folder);
  [results] = await runPrograms([folder]);
});
afterAll(() => removeFolder(folder));

it('only the last release has programs from its user docs, and it has all kinds', () => {
  expect(releasesWith('programs/examples')).toEqual([LAST]);
  expect(programs.toSorted()).toEqual(Object.keys(results).sort());
  const kinds = new Set(programs.map((program) => program.split(/[/-]/)[0]));
  expect(kinds).toEqual(new Set(['README', 'docs', 'examples', 'import', 'init']));
});

it('the programs compile', () => {
  expect(compilePrograms(folder)).toMatchObject({ status: 0, stdout: '' });
});

it('the programs give the stored plans', () => expectStoredPlans(LAST, 'plans.json', results));

it.each(programs)('%s: synth, plan and accept succeed', (program) => {
  const { error, apps, updates } = results[program]!;
  const isShownAsError =
    program.startsWith('docs/') &&
    readFileSync(releasedPath(LAST, 'programs', `${program}.ts`), 'utf8').startsWith('// fails\n');
  expect(error).toMatch(isShownAsError ? /^KV\d{4}/ : /^$/);
  expect(updates).toHaveLength(apps.length);
  expectAcceptedUpdate(LAST, program, results[program]!);
});

it('the Terraform addresses of all releases still exist, or have `moved` blocks', () => {
  const lists = listReleases().flatMap((release) =>
    Object.entries(readLists(release, 'addresses.json'))
      .filter(([program]) => !isOwn(program))
      .map(([program, addresses]) => ({ release, program, addresses })),
  );
  expect(lists.map(({ release }) => release)).toContain(LAST);
  const lost = lists.flatMap(({ release, program, addresses }) =>
    findLostAddresses(addresses, results[program]?.stacks ?? {}).map((address) => `${release} ${program}: ${address}`),
  );
  expect(lost).toEqual([]);
});
