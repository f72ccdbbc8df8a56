/** The library and the command open what each release has stored in a project, in the home folder and in the cluster. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { dirname, join } from 'node:path';

import { ClusterApp, OutputFile } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';

import { RunName } from '../../lib/app/writer/run-name';
import { Lock } from '../../lib/changes/lock/lock';
import { readOwner } from '../../lib/changes/owner';
import { readCreationRecord } from '../../lib/tools/apply/creation/creation-record';
import { Journal } from '../../lib/tools/apply/journal';
import { AppliedSecret } from '../../lib/tools/apply/record/applied-record';
import { LocalFiles } from '../../lib/tools/kubeconfig/local-files';
import { runFolder } from '../app/writer/run-folder';
import { kvorum } from '../cli/kvorum';
import { pathsBelow, textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { addCluster, APPLIED, describePrivateFiles, IDENTITY, isPublic, synthNote, synthSecret } from './programs';
import { copySample, library, releasesWith, samplePath } from './samples';

const releases = releasesWith('output');
const withLock = releasesWith('kvorum.lock.json');
const readSample = (release: string, sample: string): string => readFileSync(samplePath(release, sample), 'utf8');
const recordOf = (release: string) => Lock.parse(readSample(release, 'kvorum.lock.json')).cluster('prod')!;
const MASTERS = ['10.0.0.10', '10.0.0.11', '10.0.0.12'];

const folder = runFolder();
const said = silentStderr();
const at = (...path: readonly string[]): string => join(folder(), ...path);

/** A repository of that release. */
function checkOut(release: string): void {
  copySample(release, 'output', at('kvorum.out'));
  if (withLock.includes(release)) copySample(release, 'kvorum.lock.json', at('kvorum.lock.json'));
}

function synth(masters: 1 | 3): void {
  const app = ClusterApp.forTesting({
    outdir: at('dist'),
    kvorumOutdir: at('kvorum.out'),
    lock: at('kvorum.lock.json'),
  });
  addCluster(library, app, masters);
  app.synth();
}

const command = (...words: readonly string[]) =>
  kvorum(...words, '--lock', at('kvorum.lock.json'), '--output', at('kvorum.out'));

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
  it('matches the cluster of the unchanged program, except for the new annotations and audit policy', () => {
    checkOut(release);
    synth(3);
    expect(said()).not.toContain('KV85');
    const [{ changes }] = JSON.parse(command('plan', '--json').out);
    const isExpected = ({ subject, property = 'metadata.annotations', effect }: any): boolean =>
      subject === 'Secret kube-system/audit-policy' ||
      (/^(?:ModuleConfig|NodeGroup|StaticInstance|SSHCredentials)\b/.test(subject) &&
        (effect === 'not compared' || (effect === 'in place' && property.startsWith('metadata.annotations'))));
    expect([changes.length > 0, changes.filter((one: any) => !isExpected(one))]).toEqual([true, []]);
  });

  it('accepts the journal of a runbook that was run before the update', () => {
    checkOut(release);
    synth(1);
    expect(command('plan').code).toBe(3);
    expect(command('accept')).toMatchObject({ code: 0, err: '' });
    synth(1);
    expect(command('plan').code).toBe(0);
  });

  it("asks for a synth before it accepts that release's output, and keeps the journal", () => {
    checkOut(release);
    const err = expect.stringMatching(/is from kvorum 0\.\d\.0: run the program again/);
    expect(command('accept')).toMatchObject({ code: 1, err });
    synth(1);
    expect(command('accept')).toMatchObject({ code: 0, err: '' });
  });
});

describe.each(releasesWith('kvorum-applied.json'))('after an apply of %s', (release) => {
  const read = (file: string) => readFileSync(at(file), 'utf8');
  const record = recordOf(release);
  const { identity, revision, ...began } = record;
  beforeEach(() => copySample(release, '.', folder()));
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

  it('the runbooks are known to be for the cluster', () => {
    expect(readOwner(at('output/prod'))).toEqual({
      identity: IDENTITY,
      masters: expect.arrayContaining([MASTERS[0]]),
    });
  });
});

it.each(releasesWith('begun'))('a runbook that %s has begun is known to be for the cluster', (release) => {
  expect(readOwner(samplePath(release, 'begun'), 'scale-masters')).toEqual({ identity: IDENTITY, masters: MASTERS });
});

it.each(releasesWith('apply.journal'))('an unfinished apply of %s is continued', (release) => {
  copySample(release, 'apply.journal', at('out/prod/apply.journal'));
  const cluster = { folder: at('out/prod'), lockPath: at('kvorum.lock.json'), wanted: recordOf(release) };
  const journal = new Journal(cluster as never);
  expect([journal.isDone('first'), journal.unfinished]).toEqual([true, ['second']]);
});

it.each(releasesWith('killed-synth'))('a killed synth of %s is finished', (release) => {
  copySample(release, 'killed-synth', at('kvorum.out', RunName.ofThisThread().text));
  synthNote(library, folder(), 'another note\n');
  expect(said()).toContain('it is finished now (2 files put in place, 0 removed)\n');
  expect(readFileSync(at('kvorum.out/note.txt'), 'utf8')).toBe('another note\n');
});

it.each(releasesWith('report.json'))('the report still has all fields that it had in %s', (release) => {
  synthNote(library, folder());
  const report: unknown = JSON.parse(readFileSync(at('kvorum.out/report.json'), 'utf8'));
  expect(report).toMatchObject(JSON.parse(readSample(release, 'report.json')) as object);
});

it.each(releasesWith('sops'))('a manifest that %s has encrypted is kept, and sops is not run', (release) => {
  copySample(release, 'sops', at('dist'));
  synthSecret(library, folder(), at('missing-sops'));
  expect(textsBelow(at('dist'))).toMatchObject(textsBelow(samplePath(release, 'sops')));
});

describe.each(releasesWith('secrets'))('the secrets folder of %s', (release) => {
  const sample = samplePath(release, 'secrets');

  it('has certificates and a public key that are accepted', () => {
    const { kubernetesCa, frontProxyCa, etcdCa, serviceAccount } = ClusterSecrets.fromDirectory(sample);
    const app = new ClusterApp({ outdir: at('dist'), kvorumOutdir: at('kvorum.out') });
    const values = {
      'pki/ca.crt': kubernetesCa.certificate,
      'pki/front-proxy-ca.crt': frontProxyCa.certificate,
      'pki/etcd/ca.crt': etcdCa.certificate,
      'pki/sa.pub': serviceAccount.publicKey,
    };
    Object.entries(values).forEach(([path, content], i) => new OutputFile(app, `File${i}`, { path, content }));
    app.synth();
    for (const path of pathsBelow(sample).filter(isPublic)) {
      expect(readFileSync(at('kvorum.out', path), 'utf8').trim()).toBe(readSample(release, `secrets/${path}`).trim());
    }
  });

  it("has private files with the names and forms of today's", async () => {
    expect(await kvorum('secrets', 'init', at('secrets'))).toMatchObject({ code: 0 });
    expect(describePrivateFiles(at('secrets'))).toEqual(JSON.parse(readSample(release, 'secrets/private-files.json')));
  });
});
