import { Operation } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts } from '../../judges/etcd/etcd-hosts';
import type { Outcome } from '../../judges/run';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { expectWhole, scriptOf } from './runbooks-on-etcd';

const rejected = (reason: string) => ({ code: 10, stderr: expect.stringContaining(reason) as string });

describeConformance('remove-etcd-member.sh, and an etcd of three members', { judges: etcdJudges }, () => {
  let hosts: EtcdHosts;
  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', 3);
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
  });
  afterAll(() => hosts.stop());

  /** Runs the script of a plan that knows the first members only. */
  function remove(planned: number, id: string, typed = id): Promise<Outcome> {
    const path = hosts.write('remove-etcd-member', scriptOf(Operation.removeEtcdMember(), hosts.shape(planned)));
    return hosts.operate(path, ['--id', id], typed);
  }

  async function idOf(text: string): Promise<string | undefined> {
    const list = await hosts.etcdctl('etcd-1', 'member', 'list', '-w', 'simple');
    return list
      .split('\n')
      .find((line) => line.includes(text))
      ?.split(',')[0];
  }

  /** Adds a member that never starts. etcd rejects that until its members have been connected for five seconds. */
  async function add(url: string, ...flags: readonly string[]): Promise<string> {
    await until(`${url} is added`, async () => {
      await hosts.shell('etcd-1', hosts.etcdctlLine('etcd-1', 'member', 'add', 'x', `--peer-urls=${url}`, ...flags));
      return (await idOf(url)) !== undefined;
    });
    return (await idOf(url))!;
  }

  test('rejects the member of a planned host, and an ID that is not hexadecimal', async () => {
    expect(await remove(3, (await idOf('etcd-2'))!)).toMatchObject(
      rejected('planned host, etcd-2. Use replace-master'),
    );
    expect(await remove(3, 'etcd-2')).toMatchObject(rejected('etcd-2 is not a member ID'));
  });

  test('removes a learner that has never started, but not with a wrong ID, without confirmation or under a lock', async () => {
    const id = await add('https://10.77.0.19:2380', '--learner');
    expect(await remove(3, 'abc')).toMatchObject(rejected(`no member abc. These members are not in the plan: ${id}`));
    expect(await remove(3, id, 'no')).toMatchObject({
      code: 30,
      stdout: expect.stringContaining('a learner that has never started') as string,
    });
    const lock = 'echo 1 other backup > /run/kvorum.lock; touch /run/held; while [ -e /run/held ]; do sleep 0.1; done';
    const holder = hosts.shell('etcd-2', `flock /run/kvorum.lock sh -c '${lock}'`);
    await hosts.shell('etcd-2', 'until [ -e /run/held ]; do sleep 0.1; done');
    const locked = await remove(3, id);
    await hosts.shell('etcd-2', 'rm /run/held');
    await holder;
    expect(locked).toMatchObject(rejected('another run is in progress on etcd-2'));
    expect(await idOf(id)).toBe(id);

    expect(await remove(3, id.toUpperCase(), id)).toMatchObject({ code: 0, stderr: '' });
    await expectWhole(hosts, ['etcd-1', 'etcd-2', 'etcd-3']);
    expect((await remove(3, id)).stdout).toContain('Nothing in the cluster had to be changed.');
  });

  test('removes a voter that has never started', async () => {
    expect(await remove(3, await add('https://10.77.0.11:2390'))).toMatchObject({ code: 0, stderr: '' });
    await expectWhole(hosts, ['etcd-1', 'etcd-2', 'etcd-3']);
  });

  test('removes a running voter only once the quorum does not need it', async () => {
    const [running, lost] = [(await idOf('etcd-2'))!, (await idOf('etcd-3'))!];
    await expectWhole(hosts, ['etcd-1', 'etcd-2', 'etcd-3']);
    await hosts.powerOff('etcd-3');
    await hosts.healthy(['etcd-1', 'etcd-2']);
    expect(await remove(1, running)).toMatchObject(rejected('only 1 of the other 2 voting members respond'));
    for (const id of [lost, running]) expect(await remove(1, id)).toMatchObject({ code: 0, stderr: '' });
    await hosts.healthy(['etcd-1']);
    await expectWhole(hosts, ['etcd-1']);
  });
});
