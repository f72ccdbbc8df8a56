import {
  closeSync,
  copyFileSync,
  existsSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';

import { Operation } from 'kvorum/operations';

import { EtcdServer, etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts, HOSTS } from '../../judges/etcd/etcd-hosts';
import type { Outcome } from '../../judges/run';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { givingUpOn, scriptOf, snapshotOf } from './runbooks-on-etcd';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);

describeConformance('a cluster that is not in the state the runbook expects', { judges: etcdJudges }, () => {
  let hosts: EtcdHosts;
  let before: string;
  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', 3);
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    await run(Operation.backUp());
    before = await hosts.etcdctl('etcd-1', 'member', 'list');
  });
  afterAll(() => hosts.stop());

  const run = (operation: Operation, args: readonly string[] = [], typed = 'judged'): Promise<Outcome> =>
    hosts.operate(hosts.write(operation.name, scriptOf(operation, hosts.shape(3))), args, typed);

  /** It ends with 10, says why, and has changed nothing. */
  const expectRefusal = async ({ code, stdout, stderr }: Outcome, why: string): Promise<void> => {
    expect(`${stdout}${stderr}`).toContain(why);
    expect(code).toBe(10);
    expect(await hosts.etcdctl('etcd-1', 'member', 'list')).toBe(before);
    expect(await hosts.etcdctl('etcd-1', 'get', 'kept', '--print-value-only')).toBe('there\n');
  };

  const expectGivesUp = async (why: string): Promise<void> => {
    const script = givingUpOn(why, scriptOf(Operation.freeSpace(), hosts.shape(3)));
    await expectRefusal(await hosts.operate(hosts.write('free-space', script)), why);
  };

  test('another member is powered off', async () => {
    await hosts.cable('etcd-3', false);
    try {
      expect(await run(Operation.replaceMaster(), ['--dead', 'etcd-2'])).toMatchObject({
        ...{ code: 0, stdout: 'etcd-2 works: there is nothing to replace.\n' },
      });
      await expectGivesUp('does not answer');
    } finally {
      await hosts.cable('etcd-3', true);
      await hosts.healthy(NAMES);
    }
  });

  test('a member is frozen', async () => {
    const signal = (name: string): Promise<Outcome> => hosts.shell('etcd-3', `pkill -${name} -f '^/opt/bin/etcd '`);
    await signal('STOP');
    try {
      await expectGivesUp('does not answer');
    } finally {
      await signal('CONT');
      await hosts.healthy(NAMES);
    }
  });

  test('etcd has an unplanned member', async () => {
    await hosts.etcdctl('etcd-1', 'member', 'add', 'stranger', '--learner', '--peer-urls=https://10.77.0.99:2380');
    const planned = before;
    before = await hosts.etcdctl('etcd-1', 'member', 'list');
    try {
      await expectGivesUp('a member that the plan does not know');
    } finally {
      const id = /^(\w+), .*10\.77\.0\.99/m.exec(before)![1]!;
      await hosts.etcdctl('etcd-1', 'member', 'remove', id);
      before = planned;
    }
  });

  test('a host lacks the restore binary', async () => {
    const tool = join(hosts.folder, 'etcd-2/opt/bin/etcdutl');
    renameSync(tool, `${tool}.away`);
    try {
      const outcome = await run(Operation.restoreCluster(), ['--snapshot', snapshotOf(hosts)]);
      await expectRefusal(outcome, 'etcdutl');
    } finally {
      renameSync(`${tool}.away`, tool);
    }
  });

  test.each([
    ['is cut off', (file: string) => truncateSync(file, 9000)],
    [
      'is damaged',
      (file: string) => {
        const open = openSync(file, 'r+');
        writeSync(open, Buffer.from('damaged'), 0, 7, 8000);
        closeSync(open);
      },
    ],
    ['is empty', (file: string) => writeFileSync(file, '')],
  ])('a snapshot %s', async (_, damage) => {
    const file = join(hosts.folder, 'damaged.db');
    copyFileSync(snapshotOf(hosts), file);
    damage(file);
    await expectRefusal(await run(Operation.restoreCluster(), ['--snapshot', file]), 'It failed');
  });

  test('a snapshot is from another cluster', async () => {
    const other = await EtcdServer.start('3.6');
    try {
      const file = await other.save('other.db');
      await expectRefusal(await run(Operation.restoreCluster(), ['--snapshot', file]), 'it comes from another cluster');
    } finally {
      await other.stop();
    }
  });

  test('the disk is full', async () => {
    const mount = 'mkdir -p /var/lib/kvorum && mount -t tmpfs -o size=8k none /var/lib/kvorum';
    for (const name of NAMES) await hosts.shell(name, mount);
    try {
      await expectRefusal(await run(Operation.restoreCluster(), ['--snapshot', snapshotOf(hosts)]), 'It failed');
    } finally {
      for (const name of NAMES) await hosts.shell(name, 'umount /var/lib/kvorum');
    }
  });

  test('another run is in progress', async () => {
    const [held, release] = [join(hosts.folder, 'held'), join(hosts.folder, 'release')];
    const take = 'exec 9>> /run/kvorum.lock; flock 9; echo 1 elsewhere restart-masters > /run/kvorum.lock';
    const other = hosts.shell('etcd-2', `${take}; touch ${held}; until [ -e ${release} ]; do sleep 0.1; done`);
    try {
      await until('the lock is held', () => existsSync(held));
      await expectRefusal(
        await run(Operation.freeSpace()),
        'another run is in progress on etcd-2: restart-masters, process 1 on elsewhere',
      );
    } finally {
      writeFileSync(release, '');
      await other;
    }
  });

  test('--check lists the pending steps, and leaves no journal', async () => {
    const path = hosts.write('restart-masters', scriptOf(Operation.restartMasters(), hosts.shape(3)));
    const journal = path.replace(/sh$/, 'journal');
    rmSync(journal, { force: true });
    const { code, stdout } = await hosts.operate(path, ['--check', '--since', '9999999999']);
    expect([code, existsSync(journal)]).toEqual([0, false]);
    expect(stdout).toContain('todo  reboot-etcd-1');
    expect(stdout).not.toContain('Done');
  });

  test('the prompt is not confirmed', async () => {
    const { code, stderr } = await run(Operation.restoreCluster(), ['--snapshot', snapshotOf(hosts)], 'no');
    expect(code).toBe(30);
    expect(stderr).toContain('It was not confirmed.');
    await hosts.healthy(NAMES);
    expect(readFileSync(join(hosts.folder, 'operator/restore-cluster.journal'), 'utf8')).not.toContain('stop-etcd');
  });

  test.each([
    [[], '--dead is missing'],
    [['--dead'], '--dead needs a value'],
    [['--dead', '$(reboot)'], 'is not one of'],
    [['--dead', 'etcd-2', '--address', '10.0.0.1; reboot'], 'is not an address'],
    [['--dead', 'etcd-2', '--until', 'never'], 'there is no step never'],
    [['--from', 'join'], '--from is not an option'],
  ])('options %j', async (args, why) => {
    await expectRefusal(await run(Operation.replaceMaster(), args), why);
  });

  test.each([
    [[], '--since is missing'],
    [['--since', '9999999999'], 'that time is in the future'],
  ])('masters are not recreated with options %j', async (args, why) => {
    await expectRefusal(await run(Operation.rebuildMasters(), args), why);
  });
});
