/** The guards of `restore`, `apply` and `destroy` for a cluster in a cloud. The journey "cloud" runs them with the real scripts and disks. */
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';

import { describeConformance } from '../../judges/shared';
import { restoreNeeds, useSnapshots } from './restore-setup';
import type { ToyProject } from './toy-project';

const ADDRESSES = ['10.0.0.10', '10.0.128.11', '10.0.192.12'];
const DELETE_ALL = 'delete master-0 master-1 master-2\n';
const REPLACEMENTS = ['replace-master-0', 'replace-master-1', 'replace-master-2'];
const RESTORE = ['apply', 'restore-cluster', 'status', 'back-up'];
const INSTALL = 'for host in "$MASTERS"/*; do rm -rf "$host/disk"; mkdir -p "$host/var/lib/etcd/member"; done';

// A new machine answers, and gets the folder `disks/ADDRESS` as its etcd disk.
const CLOUD = `#!/bin/bash
cp machines.txt kvorum.out/toy
case $1 in
  --list-resources) grep -o 'master-[0-9]' machines.txt ;;
  --destroy-cluster) ./step destroy ;;
  --only) ./step "$2" ;;
  --lost)
    address=$(awk -v name="$3" '$2 == name { print $4 }' machines.txt)
    mkdir -p "$MASTERS/$address/run"
    [ ! -e "disks/$address" ] || cp -a "disks/$address" "$MASTERS/$address/disk"
    ./step "replace-$3" ;;
esac
`;
const USE_FOLDER_AS_DISK = String.raw`-e "s#^ *has_kept_data\(\) \{#& [ -e $host/disk ]; return#" -e "s#^ *on_etcd_disk\(\) \{#& (cd $host/disk \&\& eval \"\$1\"); return#"`;

describeConformance('a cluster in a cloud whose masters do not answer', restoreNeeds, () => {
  const snapshot = { address: ADDRESSES[0]! };
  const { at, env, newProject } = useSnapshots('master-0', { backup: snapshot, older: snapshot, newer: snapshot });
  let toy: ToyProject;
  const restore = (line: string, typed = '') =>
    toy.kvorum(`restore ${line.replace('SNAPSHOT', at('backup'))}`, env, typed);

  function keepDisk(master: number, name: string, writtenAt: number): void {
    const disk = toy.at(`disks/${ADDRESSES[master]}`);
    cpSync(at(`${name}.etcd/member/snap`), join(disk, 'member/snap'), { recursive: true });
    utimesSync(join(disk, 'member/snap/db'), writtenAt, writtenAt);
  }

  async function expectStopped(outcome: ReturnType<typeof restore>, reason: string, ran: readonly string[] = []) {
    expect(await outcome).toMatchObject({ code: 1, err: expect.stringContaining(reason) });
    expect(toy.ran()).toEqual(ran);
  }

  beforeEach(() => {
    toy = newProject();
    rmSync(toy.at('masters/192.0.2.1'), { recursive: true });
    toy.edit({ isInCloud: true });
    toy.write('cloud', CLOUD);
    toy.write(
      'ssh',
      toy
        .read('ssh')
        .replace('a banner', '$&\n--- kvorum ---')
        .replace('sed -u -E', () => `sed -u -E ${USE_FOLDER_AS_DISK} -e`),
    );
    toy.write(
      'machines.txt',
      ADDRESSES.map((address, i) => `master master-${i} id-${i} ${address} - running s\n`).join(''),
    );
    toy.on('apply', INSTALL);
  });
  afterEach(() => toy.remove());

  test('gets new machines only with their own consent', async () => {
    await expectStopped(restore('SNAPSHOT', 'toy\n'), 'add --replace-machines');
    expect([(await restore('SNAPSHOT', `${DELETE_ALL}toy\n`)).code, toy.ran()]).toEqual([
      0,
      [...REPLACEMENTS, ...RESTORE],
    ]);
  });

  test('asks only once about the host keys of new machines that the operator does not trust', async () => {
    const refuse = `[ ! -d "$host" ] || { echo 'Host key verification failed.' >&2; exit 255; }`;
    toy.write(
      'ssh',
      toy.read('ssh').replace(/^host=.*/m, (line) => `${line}\n${refuse}`),
    );
    toy.write('on-host-keys', 'echo asked >> questions; exit 1');
    await expectStopped(restore('SNAPSHOT --replace-machines', 'toy\n'), 'were not confirmed', REPLACEMENTS);
    expect(toy.read('questions')).toBe('asked\n');
  });

  test('keeps its machines while one master has a control plane', async () => {
    toy.write(`masters/${ADDRESSES[1]}/var/lib/etcd/member/wal`, '');
    toy.write(`masters/${ADDRESSES[1]}/run/.keep`, '');
    await expectStopped(restore('SNAPSHOT --replace-machines', 'toy\n'), `${ADDRESSES[1]} is not empty`);
  });

  test.each([
    [
      'the jump host is down',
      'ssh: connect to host 198.51.100.1 port 22: No route to host\nConnection closed by UNKNOWN port 65535',
    ],
    ['the masters hang', 'Connection timed out during banner exchange'],
    ['this computer has no route', 'ssh: connect to host 192.0.2.1 port 22: Network is unreachable'],
  ])('keeps its machines if %s', async (_, errors) => {
    toy.write('ssh-errors', `${errors}\n`);
    toy.write(
      'ssh',
      toy.read('ssh').replace(/^host=.*/m, (line) => `${line}\ncat '${toy.at('ssh-errors')}' >&2; exit 255`),
    );
    await expectStopped(restore('SNAPSHOT --replace-machines', 'toy\n'), 'cannot run commands as root on the master');
  });

  test('keeps its machines while its API answers', async () => {
    const address = `127.83.${(process.pid >> 8) % 256}.${process.pid % 256}`;
    const api = createServer((socket) => socket.destroy());
    await once(api.listen(6443, address), 'listening');
    try {
      toy.write('machines.txt', `api - - - ${address} - s\n${toy.read('machines.txt')}`);
      await expectStopped(restore('SNAPSHOT --replace-machines', 'toy\n'), 'so not all masters are lost');
    } finally {
      api.close();
    }
  });

  test('is not restored over the data on a kept disk without consent', async () => {
    keepDisk(2, 'newer', 2_000_000_000);
    await expectStopped(
      restore('SNAPSHOT --replace-machines', 'toy\n'),
      'master-2: last written at 2033-05-18',
      REPLACEMENTS,
    );
    expect([(await restore('SNAPSHOT --set-data-aside', 'toy\n')).code, toy.ran()]).toEqual([0, RESTORE]);
    expect(toy.read('given-apply')).toContain('--set-data-aside');
  });

  test('is restored from the newest disk, also after an interruption that has set its data aside', async () => {
    keepDisk(0, 'older', 1_000_000_000);
    keepDisk(1, 'newer', 2_000_000_000);
    toy.on('apply', `rm -rf "$MASTERS/${ADDRESSES[1]}/disk"; exit 1`);
    await expectStopped(restore('--from-disk --replace-machines', 'toy\n'), 'install-masters', [
      ...REPLACEMENTS,
      'apply',
    ]);
    toy.on('apply', INSTALL);
    expect([(await restore('--from-disk', 'toy\n')).code, toy.ran()]).toEqual([0, RESTORE]);
    const [, file] = toy.read('given-restore-cluster').split(' ');
    expect(readFileSync(file!).equals(readFileSync(at('newer.etcd/member/snap/db')))).toBe(true);
  });

  test('cannot be restored from disks without data', async () => {
    await expectStopped(restore('--from-disk --replace-machines', 'toy\n'), 'Name a snapshot instead', REPLACEMENTS);
  });

  test.each([
    ['stopped', 'apply-toy-master-0', ['toy-master-0']],
    ['running', 'apply-toy-master-0', []],
    ['stopped', 'apply-toy-network', []],
  ])('with an only master that is %s, after an interrupted %s, first applies %j', async (status, step, ran) => {
    toy.edit({ replicas: 1 });
    toy.write('machines.txt', `master master-0 id-0 ${ADDRESSES[0]} - ${status} s\n`);
    for (const line of ['apply --dry-run', 'accept --adopt']) {
      expect(await toy.kvorum(line, env)).toMatchObject({ code: 0 });
    }
    toy.edit({ cores: 8 });
    toy.write('kvorum.out/toy/apply.journal', `todo ${step}\n`);
    const listStacks = () => toy.ran().filter((one) => one.startsWith('toy-'));
    expect([(await toy.kvorum('apply', env)).code, listStacks()]).toEqual([1, []]);
    // This master stays silent, so the checks that follow stop the run.
    expect([(await toy.kvorum('apply --yes', env)).code, listStacks()]).toEqual([1, ran]);
    expect(toy.read('given-apply')).toContain('--list-changes');
  });

  test('is destroyed only if the lock shows that the machines are its own', async () => {
    const destroy = () => toy.kvorum('destroy --delete-resources --confirm toy --without-backup', env);
    await expectStopped(destroy(), "they may be another project's");
    await toy.kvorum('accept --adopt', env);
    expect(await destroy()).toMatchObject({ code: 0 });
    expect(toy.ran().at(-1)).toBe('destroy');
  });

  test.each([
    ['restore --from-disk', '--from-disk is for a kubeadm cluster in a cloud'],
    ['destroy --delete-resources', '--delete-resources is for clusters that Terraform creates'],
  ])('differs from existing hosts, for which %s is an error', async (line, reason) => {
    toy.edit({ isInCloud: false });
    expect(await toy.kvorum(line, env)).toMatchObject({ err: expect.stringContaining(reason) });
    expect(toy.ran()).toEqual([]);
  });
});
