/** The command's checks and order, with real snapshots. The journey "disaster" runs it with the real scripts. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';

import { readSnapshot } from '../../../lib/tools/restore/read-snapshot';
import { describeConformance } from '../../judges/shared';
import { restoreNeeds, useSnapshots } from './restore-setup';
import type { ToyProject } from './toy-project';

const INSTALL = 'for i in 1 2 3; do mkdir -p "$MASTERS/192.0.2.$i/var/lib/etcd/member"; done';
const WHOLE_RUN = ['apply', 'restore-cluster', 'status', 'back-up'];

describeConformance('kvorum restore', restoreNeeds, () => {
  const { at, env, newProject } = useSnapshots('m1', {
    own: { address: '192.0.2.1' },
    rotated: { address: '192.0.2.1', key: 2 },
    moved: { address: '192.0.2.77' },
    other: { address: '192.0.2.77', ca: 'pki/etcd/ca.crt', key: 2 },
  });
  let toy: ToyProject;
  const restore = (line = 'own', typed = 'toy\n') => toy.kvorum(`restore ${at(line)}`, env, typed);

  async function expectRejected(outcome: ReturnType<typeof restore>, ...reasons: readonly string[]): Promise<void> {
    const { code, err } = await outcome;
    for (const reason of reasons) expect(err).toContain(reason);
    expect([code, toy.ran()]).toEqual([1, []]);
  }

  beforeEach(() => {
    toy = newProject();
    toy.boot(2, 3);
    toy.on('apply', INSTALL);
  });
  afterEach(() => toy.remove());

  test('is not stopped by an error that concerns only later synths', async () => {
    toy.write('cdk8s.yaml', 'app: node main.cjs\noutput: kvorum.out\n');
    expect(await restore()).toMatchObject({ code: 0, err: expect.stringMatching(/KV1515[^]*no manifests/) });
    expect(toy.ran()).toEqual(WHOLE_RUN);
  });

  test('installs only the masters, asks once, and backs up after the check', async () => {
    await expectRejected(restore('own', 'yes\n'), 'it was not confirmed');
    expect(await restore()).toMatchObject({
      code: 0,
      out: expect.stringMatching(/toy is restored\.[^]*has added or changed since, run: kvorum apply\n/),
    });
    expect(toy.ran()).toEqual(WHOLE_RUN);
    expect(toy.read('given-apply')).toMatch(/^--create-cluster m1 m2 m3 toy$/m);
    expect(toy.read('given-restore-cluster')).toBe(`--snapshot ${at('own')} toy\n`);
  });

  test('leaves the question to the runbook if the masters have data, and does not back up a cluster with problems', async () => {
    for (const i of [1, 2, 3]) toy.write(`masters/192.0.2.${i}/var/lib/etcd/member/wal`, '');
    toy.on('status', 'exit 4');
    expect(await restore('moved --foreign --round 2 --wait 1')).toMatchObject({ code: 4 });
    expect([...new Set(toy.ran())]).toEqual(['restore-cluster', 'status']);
    expect(toy.read('given-restore-cluster')).toBe(`--snapshot ${at('moved')} --foreign --round 2 \n`);
  });

  test('creates nothing while a master has data or does not answer', async () => {
    toy.write('masters/192.0.2.2/var/lib/etcd/member/wal', '');
    rmSync(toy.at('masters/192.0.2.3'), { recursive: true });
    await expectRejected(restore(), 'the master 192.0.2.2 is not empty', 'on the master 192.0.2.3');
  });

  test('continues its own installation, but not that for another snapshot', async () => {
    toy.on('apply', 'mkdir -p "$MASTERS/192.0.2.1/var/lib/etcd/member"; exit 1');
    expect([(await restore()).code, toy.ran()]).toEqual([1, ['apply']]);
    await expectRejected(restore('moved --foreign'), 'the master 192.0.2.1 is not empty');
    toy.on('apply', INSTALL);
    toy.on('restore-cluster', 'exit 20');
    expect([(await restore()).code, toy.ran()]).toEqual([1, ['apply', 'restore-cluster']]);
    toy.on('restore-cluster');
    expect([(await restore()).code, toy.ran()]).toEqual([0, WHOLE_RUN.slice(1)]);
  });

  test('reports everything in which a snapshot differs from the cluster', async () => {
    await expectRejected(restore('other'), 'another CA', 'addresses: 192.0.2.77');
  });

  test('installs masters for a snapshot with another key only if the secrets have that key', async () => {
    await expectRejected(restore('rotated'), 'no valid encryption-key-2');
    await toy.kvorum(`secrets init ${env.SECRETS} --encryption-key 2`);
    expect([(await restore('rotated')).code, toy.ran()]).toEqual([0, WHOLE_RUN]);
  });

  test.each([
    ['own', 'is intact'],
    ['own.etcd/member/snap/db', 'has no checksum'],
  ])('says before its question that %s %s', async (file, state) => {
    expect((await restore(file, 'no\n')).out).toMatch(new RegExp(`It is from etcd 3[^]*${state}[^]*Type toy`));
  });

  test('does not install another version than the lock has', async () => {
    await restore('other');
    expect(await toy.kvorum('accept --adopt', env)).toMatchObject({ code: 0 });
    toy.edit({ version: '1.34.4' });
    await expectRejected(restore(), 'the program has 1.34.4 on m1');
  });

  test("compares the snapshot's identity with the lock, instead of its addresses", async () => {
    await restore('other');
    await toy.kvorum('accept --adopt', env);
    const lock = toy.read('kvorum.lock.json');
    const record = (identity: string) =>
      toy.write('kvorum.lock.json', lock.replace('"platform":', `"identity": "${identity}", $&`));
    record('another');
    await expectRejected(restore(), 'the snapshot is of another cluster');
    expect(await restore('own --foreign')).toMatchObject({
      code: 0,
      out: expect.stringContaining('accept --forget toy'),
    });
    record([...(await readSnapshot(at('moved'))).identities].join());
    expect(await restore('moved')).toMatchObject({ code: 0, out: expect.not.stringContaining('--forget') });
  });

  test('says how to get masters that it cannot install', async () => {
    toy.edit({ phase: 'steady' });
    await expectRejected(restore(), "set it to 'bootstrap'");
  });

  test.each<[string, (data: Buffer) => Buffer, string]>([
    ['an empty file', () => Buffer.alloc(0), 'is not an etcd snapshot'],
    [
      'an encrypted one',
      (data) => Buffer.concat([Buffer.from('age-encryption.org/v1\n'), data]),
      'is not an etcd snapshot',
    ],
    ['half of one', (data) => data.subarray(0, 8192), 'is truncated'],
    ['one without its last byte', (data) => data.subarray(0, -1), 'is damaged'],
    ['a changed byte', (data) => data.fill(data[9000]! ^ 1, 9000, 9001), 'is damaged'],
  ])('rejects %s', async (_, damage, reason) => {
    writeFileSync(at('damaged'), damage(readFileSync(at('own'))));
    await expect(readSnapshot(at('damaged'))).rejects.toThrow(reason);
  });

  test("reads a copy of etcd's database file", async () => {
    expect((await readSnapshot(at('own.etcd/member/snap/db'))).members).toEqual(new Set(['192.0.2.1']));
  });
});
