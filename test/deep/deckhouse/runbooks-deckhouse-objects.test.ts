import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { scriptOf, snapshotOf } from '../../conformance/runbooks/runbooks-on-etcd';
import { PlatformApi } from '../../judges/deckhouse/platform-api';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';

const SHAPE = ClusterShape.deckhouse({
  ...{ name: 'judged', release: DECKHOUSE, etcd: EtcdVersion.V3_6, machines: 'cloud' },
  masters: [{ name: 'etcd-1', address: 'etcd-1' }],
});
describeConformance('objects of a Deckhouse cluster in a cloud', platformNeeds, () => {
  let platform: StaticPlatform;
  beforeAll(async () => {
    platform = await StaticPlatform.start();
    const api = await PlatformApi.start(platform, 'etcd-1');
    await api.kubectl('create configmap precious --from-literal=key=value');
    const { hosts } = platform;
    expect(await hosts.operate(hosts.write('back-up', scriptOf(Operation.backUp(), SHAPE)))).toMatchObject({ code: 0 });
  });
  afterAll(() => platform.stop());

  test('are not shown to clients without permissions in the cluster', async () => {
    const { hosts } = platform;
    const path = hosts.write('serve', scriptOf(Operation.restoreObjects(), SHAPE));
    const args = ['--snapshot', snapshotOf(hosts), '--kind', 'configmaps', '--namespace', 'default'];
    expect(await hosts.operate(path, [...args, '--until', 'serve'])).toMatchObject({ code: 0 });
    const ask = "curl -sk -H 'Authorization: Bearer nobody' https://127.0.0.1:16443";
    const { stdout } = await hosts.shell('etcd-1', `${ask}/api/v1/secrets; ${ask}/api`);
    expect(stdout).toContain('"nobody\\" cannot list resource \\"secrets\\"');
    // The token itself is known.
    expect(stdout).not.toContain('Unauthorized');
  });

  test("are served again after the snapshot's API server has crashed", async () => {
    const { hosts } = platform;
    expect(await hosts.shell('etcd-1', 'pkill -9 -x apiserver')).toMatchObject({ code: 0 });
    const ask = "curl -fsk -H 'Authorization: Bearer nobody' https://127.0.0.1:16443/readyz";
    await until('it is ready again', async () => (await hosts.shell('etcd-1', ask)).stdout === 'ok');
  });

  test('are restored from a snapshot, even if the script is killed', async () => {
    const { hosts } = platform;
    const script = scriptOf(Operation.restoreObjects(), SHAPE);
    const path = hosts.write('restore-objects', script);
    const hasty = hosts.write('hasty', script.replace('find_objects 60', 'find_objects 3'));
    const args = ['--snapshot', snapshotOf(hosts), '--kind', 'configmaps', '--namespace', 'default', '--name'];
    const other = await hosts.operate(hasty, [...args, 'other'], '');
    expect([other.code, other.stdout]).toEqual([20, expect.stringContaining('the snapshot has no such object')]);
    await hosts.operateWithKills(path, [...args, 'precious'], '');
    const value = ['-n', 'default', 'get', 'configmap', 'precious', '-o', 'jsonpath={.data.key}'];
    expect(await platform.kubectl(value)).toBe('value');
    const left = await hosts.shell('etcd-1', "ls /var/lib/kvorum/objects; pgrep -f '[1]6443'");
    expect(left.stdout).toBe('');
  });
});
