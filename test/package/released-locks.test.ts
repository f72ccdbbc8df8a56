/**
 * The lock of every release opens, and gives a known plan. Each program in `test/released/COMMIT/programs/own` is run with
 * the lock that its release wrote, in a git repository, and then planned and accepted.
 *
 * docs/contributing/compatibility.md describes test/released, and what to do if this test fails.
 */
import { cpSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterRecord } from 'kvorum/operations';

import { LIBRARY_VERSION } from '../../lib/core/version';
import { findLostAddresses } from '../released/addresses';
import { isOwn, listReleases, readLists, releasedPath, releasesWith } from '../released/releases';
import { listedOptions, trackedOptions, unsetOptions } from '../released/tracked-options';
import type { Results } from '../released/updates';
import {
  compilePrograms,
  copyRelease,
  expectAcceptedUpdate,
  expectStoredPlans,
  newProgramFolder,
  recordsIn,
  runPrograms,
} from '../released/updates';
import { entriesOf, removeFolder, textsBelow } from '../support/folders';

const releases = releasesWith('locks');
const folder = newProgramFolder();
let resultsOf: Readonly<Record<string, Results>>;

beforeAll(async () => {
  for (const release of releases) copyRelease(release, join(folder, release), isOwn);
  cpSync(releasedPath('options'), join(folder, 'options/programs'), { recursive: true });
  const names = [...releases, 'options'];
  const results = await runPrograms(names.map((name) => join(folder, name)));
  resultsOf = Object.fromEntries(names.map((name, i) => [name, results[i]!]));
});
afterAll(() => removeFolder(folder));

it('every release since the first has locks', () => {
  expect(releases).toEqual(listReleases().filter((release) => release !== '1cc8e5d'));
});

it('the programs compile', () => {
  expect(compilePrograms(folder)).toMatchObject({ status: 0, stdout: '' });
});

describe.each(releases)('the locks of %s', (release) => {
  const releasedRecords = () => Object.values(textsBelow(releasedPath(release, 'locks/own'))).flatMap(recordsIn);
  const programs = entriesOf(releasedPath(release, 'locks/own')).map((name) => `own/${name}`);

  it('have programs that run', () => {
    expect(Object.keys(resultsOf[release]!)).toEqual(expect.arrayContaining(programs));
    const failures = Object.entries(resultsOf[release]!).filter(([, { error }]) => error !== '');
    expect(failures.map(([program, { error }]) => `${program}: ${error}`)).toEqual([]);
  });

  it('record another library version, so that the plan can detect an update', () => {
    expect(releasedRecords().map(({ library }) => library)).not.toContain(LIBRARY_VERSION);
  });

  it('have every option that the release tracked', () => {
    const records = releasedRecords();
    expect(unsetOptions(listedOptions(records), records)).toEqual([]);
  });

  it('give the stored plans', () => expectStoredPlans(release, 'own-plans.json', resultsOf[release]!));

  it.each(programs)('%s: plan and accept succeed, and only the update changes something', (program) => {
    expectAcceptedUpdate(release, program, resultsOf[release]![program]!);
  });
});

it('the Terraform addresses of all releases still exist, or have `moved` blocks', () => {
  const lists = releases.flatMap((release) =>
    Object.entries(readLists(release, 'addresses.json'))
      .filter(([program]) => isOwn(program))
      .map(([program, addresses]) => ({ release, program, addresses })),
  );
  expect(new Set(lists.map(({ release }) => release))).toEqual(new Set(releases));
  const lost = lists.flatMap(({ release, program, addresses }) =>
    findLostAddresses(addresses, resultsOf[release]![program]?.stacks ?? {}).map(
      (address) => `${release} ${program}: ${address}`,
    ),
  );
  expect(lost).toEqual([]);
});

describe('the programs in test/released/options, which the next release records', () => {
  let records: readonly ClusterRecord[];

  beforeAll(() => {
    const results = Object.values(resultsOf.options!);
    expect(results.map(({ error }) => error).join('')).toBe('');
    records = results.flatMap(({ apps }) => apps.flatMap(({ shapes }) => shapes.flatMap(recordsIn)));
  });

  it('set every option that the library tracks', () => {
    expect(unsetOptions(trackedOptions(records), records)).toEqual([]);
  });

  it('miss options if the kubeadm clusters are left out', () => {
    const others = records.filter(({ platform }) => platform !== 'kubeadm');
    expect(unsetOptions(trackedOptions(records), others)).toEqual(
      expect.arrayContaining(['kubeadm files.*.path', 'libvirt pool']),
    );
  });
});
