import { EtcdVersion } from 'kvorum/etcd';
import { Operation } from 'kvorum/operations';

import type { EtcdMinor } from '../../judges/etcd/etcd';
import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts, HOSTS } from '../../judges/etcd/etcd-hosts';
import type { Outcome } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { expectWhole, givingUpOn, scriptOf } from './runbooks-on-etcd';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);

describeConformance('the upgrade of a real etcd', { judges: etcdJudges }, () => {
  let hosts: EtcdHosts;
  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.4', 3);
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
  });
  afterAll(() => hosts.stop());

  const write = (from: EtcdMinor, to: EtcdMinor, edit = (script: string) => script): string => {
    const operation = Operation.upgradeEtcd({ to: EtcdVersion.of(to), programs: '/opt/bin' });
    return hosts.write(`upgrade-to-${to}`, edit(scriptOf(operation, hosts.shape(3, from))));
  };
  const versions = (): Promise<readonly (string | undefined)[]> =>
    Promise.all(
      NAMES.map(async (name) => {
        const status = await hosts.etcdctl(name, 'endpoint', 'status', '-w', 'json');
        return /"version":"(3\.\d+)/.exec(status)?.[1];
      }),
    );

  test.each([
    ['3.4', '3.5', 'without a disturbance'],
    ['3.5', '3.6', 'killed before and after each step'],
  ] as const)('%s to %s, %s', async (from, to, how) => {
    const path = write(from, to);
    const args = ['--programs', hosts.programsOf(to)];
    const stopWriter = hosts.startWriter(NAMES);
    const kills = how.startsWith('killed') ? await hosts.operateWithKills(path, args, '') : 0;
    expect(await hosts.operate(path, args)).toMatchObject({ code: 0 });
    const pause = await stopWriter();
    process.stdout.write(`etcd ${from} to ${to}: ended ${kills} times, longest pause ${pause} ms\n`);
    expect(pause).toBeLessThan(10_000);
    expect(await versions()).toEqual([to, to, to]);
    await expectWhole(hosts, NAMES);
    const again: Outcome = await hosts.operate(path, args);
    expect([again.code, again.stdout]).toEqual([
      0,
      expect.stringContaining('Nothing in the cluster had to be changed.'),
    ]);
  });

  test('3.7 does not support the flags of a unit written for 3.4', async () => {
    const why = 'it has --experimental-* flags that 3.7 does not support';
    const path = write('3.6', '3.7', (script) => givingUpOn(why, script));
    const { code, stderr } = await hosts.operate(path, ['--programs', hosts.programsOf('3.7')]);
    expect([code, stderr]).toEqual([10, expect.stringContaining(why)]);
    expect(await versions()).toEqual(['3.6', '3.6', '3.6']);
  });
});
