import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { dirname, join } from 'node:path';

import * as kvorumExports from 'kvorum';
import { ClusterApp } from 'kvorum';
import * as deckhouseExports from 'kvorum/deckhouse';
import * as machineExports from 'kvorum/machine';

import { Lock } from '../../lib/changes/lock/lock';
import { readCreationRecord } from '../../lib/tools/apply/creation/creation-record';
import { AppliedSecret } from '../../lib/tools/apply/record/applied-record';
import { LocalFiles } from '../../lib/tools/kubeconfig/local-files';
import { runFolder } from '../app/writer/run-folder';
import { kvorum } from '../cli/kvorum';
import { itOnLinux } from '../judges/shared';
import { releasesWith } from '../released/releases';
import { filesOf, listReleases, unpack } from '../released/store';
import { APPLIED, IDENTITY, program, runOnHost } from '../released/stored-program.cjs';
import { silentStderr } from '../support/stderr';

// What users of a release have stored: scripts/record-stored.cjs ran that release.

const releases = listReleases();
const lockOf = (release: string) => filesOf(release, 'stored')['kvorum.lock.json'];
const withLock = releases.filter((release) => lockOf(release) !== undefined);

const folder = runFolder();
const said = silentStderr();
const at = (...path: readonly string[]): string => join(folder(), ...path);

/** A repository of that release. */
function checkOut(release: string): void {
  unpack(filesOf(release, 'stored/output'), at('kvorum.out'));
  if (withLock.includes(release)) writeFileSync(at('kvorum.lock.json'), lockOf(release));
}

function synth(masters: number): void {
  const app = ClusterApp.forTesting({
    outdir: at('dist'),
    kvorumOutdir: at('kvorum.out'),
    lock: at('kvorum.lock.json'),
  });
  program({ ...kvorumExports, ...deckhouseExports }, masters)(app);
  app.synth();
}

const command = (...words: readonly string[]) =>
  kvorum(...words, '--lock', at('kvorum.lock.json'), '--output', at('kvorum.out'));

it('there are releases, and some of them have locks', () => {
  expect(releases).toEqual(expect.arrayContaining(['1cc8e5d', '5fb34d4']));
  expect(withLock).toContain('5fb34d4');
});

describe.each(releases)('the files of %s', (release) => {
  it('are recognized: the next synth replaces them, and removes stale ones', () => {
    checkOut(release);
    const list = JSON.parse(readFileSync(at('kvorum.out/.written.json'), 'utf8')) as {
      apps: Record<string, Record<string, { files: Record<string, string> }>>;
    };
    // One that its program made and today's does not.
    const [files] = Object.values(Object.values(list.apps)[0]!).map((one) => one.files);
    files!['prod/former.txt'] = '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08';
    writeFileSync(at('kvorum.out/.written.json'), JSON.stringify(list));
    mkdirSync(dirname(at('kvorum.out/prod/former.txt')), { recursive: true });
    writeFileSync(at('kvorum.out/prod/former.txt'), 'test');
    synth(3);
    expect(said()).not.toMatch(/KV155[0-6]/);
    expect(existsSync(at('kvorum.out/prod/former.txt'))).toBe(false);
  });
});

describe.each(withLock)('the lock of %s', (release) => {
  it('matches the cluster of the unchanged program', () => {
    checkOut(release);
    synth(3);
    expect(said()).not.toContain('KV85');
    expect(command('plan')).toMatchObject({ code: 0, out: expect.stringContaining('nothing changes') as string });
  });

  it('accepts the journal of a runbook that was run before the update', () => {
    checkOut(release);
    synth(1);
    expect(command('plan').code).toBe(3);
    expect(command('accept')).toMatchObject({ code: 0, err: '' });
    synth(1);
    expect(command('plan').code).toBe(0);
  });

  it('also accepts it without a synth in between', () => {
    checkOut(release);
    expect(command('accept')).toMatchObject({ code: 0, err: '' });
    synth(1);
    expect(command('plan').code).toBe(0);
  });
});

describe.each(releasesWith('stored/host'))('after an apply of %s', (release) => {
  const read = (file: string) => readFileSync(at(file), 'utf8');
  const record = Lock.parse(lockOf(release)).cluster('prod')!;
  const { identity, revision, ...began } = record;
  beforeEach(() => unpack(filesOf(release, 'stored'), folder()));
  afterEach(() => jest.restoreAllMocks());

  it('the next lock keeps the identity, and continues the revisions', () => {
    checkOut(release);
    synth(1);
    command('accept');
    expect(Lock.parse(read('kvorum.lock.json')).cluster('prod')).toMatchObject({
      identity: IDENTITY,
      revision: { number: 3, ids: [expect.any(String), ...revision!.ids] },
    });
  });

  it("the cluster's record and that of a creation are read", () => {
    const kubectl = { get: () => ({ objects: [JSON.parse(read('kvorum-applied.json'))] }) };
    expect(AppliedSecret.read(kubectl as never)?.applied).toEqual({ ...APPLIED, revision, record });
    expect(readCreationRecord(folder())).toEqual(began);
  });

  it('the files in the home folder are found by their owner', () => {
    jest.spyOn(os, 'homedir').mockReturnValue(at('home'));
    expect(LocalFiles.of('prod', { ...began, identity }).kubeconfig).toMatch(/\/prod\.\w{8}\.conf$/);
  });

  itOnLinux('a host reverts the files and the sudo that were delivered', () => {
    runOnHost({ ...kvorumExports, ...machineExports }, at('host'), 'retire');
    expect([existsSync(at('host/created')), read('host/replaced')]).toEqual([false, 'original']);
    expect(read('host/gpasswd.log')).toBe('--delete admin sudo\n');
  });
});
