import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { expectWhole, scriptOf, snapshotOf } from '../../conformance/runbooks/runbooks-on-etcd';
import { expectNothingLeft } from '../../conformance/runbooks/runbooks-on-platform';
import { asRunning } from '../../deckhouse/running';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { giveKubelet } from '../../judges/kubernetes/static-pods';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { silentStderr } from '../../support/stderr';

const MASTERS = HOSTS.slice(0, 3);
const NAMES = MASTERS.map(({ name }) => name);
const LABELS = '{range .items[*]}{.metadata.name}={.metadata.labels.node\\.deckhouse\\.io/allow-bootstrap} {end}';

/** The objects of a cluster with three masters, of which dhctl has set up the first one. */
function manifests(): string {
  const app = ClusterApp.forTesting();
  asRunning(
    new MultiMasterCluster(app, 'judged', {
      replicas: 3,
      distribution: new Deckhouse({ release: DeckhouseRelease.of(DECKHOUSE) }),
      infrastructure: new ExistingHosts({
        masters: MASTERS.map((host, i) => ({ ...host, ...(i === 0 ? { bootstrapped: true } : {}) })),
        ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/kvorum-prod') },
      }),
    }),
  );
  app.synth();
  return app.outdir;
}

describeConformance('Deckhouse masters on static hosts are lost', platformNeeds, () => {
  silentStderr();
  let platform: StaticPlatform;
  beforeAll(async () => {
    platform = await StaticPlatform.start();
    const { hosts } = platform;
    for (const name of NAMES.slice(1)) await platform.newMachine(name);
    giveKubelet(hosts, NAMES);
    await hosts.shell('etcd-1', 'systemctl start etcd.service');
    await platform.applyAsAdmin(manifests());
    await until('there are three masters', async () => (await nodes()) === NAMES.join(' '));
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
  });
  afterAll(() => platform.stop());

  const nodes = (): Promise<string> => platform.valueOf(['nodes'], '.items[*].metadata.name');
  const labels = async (): Promise<string> =>
    (await platform.kubectl(['get', 'staticinstances', '-o', `jsonpath=${LABELS}`])).trim();
  const write = (operation: Operation, masters = 3): string => {
    const shape = { name: 'judged', release: DECKHOUSE, etcd: EtcdVersion.V3_6, masters: HOSTS.slice(0, masters) };
    return platform.hosts.write(operation.name, scriptOf(operation, ClusterShape.deckhouse(shape)));
  };
  /** It ends before it has changed anything, and says why. */
  const expectRefusal = async (path: string, args: readonly string[], code: number, why: string): Promise<void> => {
    const outcome = await platform.hosts.operate(path, args, 'no');
    expect([outcome.code, `${outcome.stdout}${outcome.stderr}`]).toEqual([code, expect.stringContaining(why)]);
  };
  /** A lost machine has a new one, with another disk. */
  const exchange = async (name: string): Promise<void> => {
    await platform.hosts.powerOff(name, true);
    await platform.newMachine(name);
    giveKubelet(platform.hosts, [name]);
  };
  const runsKubeletAfterReboot = async (name: string): Promise<boolean> => {
    const { hosts } = platform;
    await hosts.powerOff(name);
    await hosts.boot(name);
    await until(`${name} has booted`, async () => (await hosts.shell(name, 'test -e /run/booted')).code === 0);
    return (await hosts.shell(name, 'systemctl --quiet is-active kubelet')).code === 0;
  };

  test('one: it is removed, and its new machine joins', async () => {
    const { hosts } = platform;
    const path = write(Operation.replaceMaster());
    const args = ['--dead', 'etcd-2'];
    await exchange('etcd-2');
    await hosts.cable('etcd-3', false);
    await expectRefusal(path, args, 10, 'no master is part of an etcd quorum');
    await hosts.cable('etcd-3', true);
    await hosts.healthy(['etcd-3']);
    await hosts.operateWithKills(path, args, 'etcd-2', undefined, 'begins join');
    await expectNothingLeft(platform, path, args);
    await expectWhole(hosts, NAMES);
    expect([await nodes(), await labels()]).toEqual([NAMES.join(' '), 'etcd-2= etcd-3=']);
  });

  test('the majority: one survives, and Deckhouse releases the others', async () => {
    const { hosts } = platform;
    const path = write(Operation.recoverQuorum());
    await expectRefusal(path, [], 10, 'There is nothing to recover');
    await hosts.powerOff('etcd-2', true);
    await hosts.shell('etcd-3', 'rm /etc/kubernetes/manifests/etcd.yaml');
    await until('etcd-3 has stopped', async () => (await hosts.shell('etcd-3', 'pgrep -x etcd')).code === 1);
    const args = ['--survivor', 'etcd-1'];
    expect(await runsKubeletAfterReboot('etcd-3')).toBe(true);
    expect(await hosts.operate(path, [...args, '--until', 'fence'], 'judged\n')).toMatchObject({ code: 0 });
    expect(await runsKubeletAfterReboot('etcd-3')).toBe(false);
    await hosts.operateWithKills(path, args, 'judged', undefined, 'begins start-api');
    await expectWhole(hosts, ['etcd-1']);
    expect([await nodes(), await labels()]).toEqual(['etcd-1', 'etcd-2=false etcd-3=false']);
    await until('etcd-3 is empty', () => platform.deeds.includes('clean etcd-3'));
  });

  test('one of them rejoins as a new master', async () => {
    const { hosts } = platform;
    await platform.newMachine('etcd-2');
    giveKubelet(hosts, ['etcd-2']);
    const outcome = await hosts.operate(write(Operation.replaceMaster()), ['--dead', 'etcd-2'], 'etcd-2');
    expect(outcome).toMatchObject({ code: 0 });
    await expectWhole(hosts, ['etcd-1', 'etcd-2']);
  });

  test('the cluster is restored from a snapshot, on one master', async () => {
    const { hosts } = platform;
    const path = write(Operation.restoreCluster());
    const args = ['--snapshot', snapshotOf(hosts)];
    await hosts.etcdctl('etcd-1', 'put', 'later', 'lost');
    await expectRefusal(path, args, 30, 'It was not confirmed.');
    await hosts.operateWithKills(path, args, 'judged', undefined, 'begins fence');
    await expectNothingLeft(platform, path, args);
    await expectWhole(hosts, ['etcd-1']);
    expect([await nodes(), await labels()]).toEqual(['etcd-1', 'etcd-2=false etcd-3=false']);
    expect(await hosts.etcdctl('etcd-1', 'get', 'later')).toBe('');
  });

  test('a single-master cluster is restored from a snapshot', async () => {
    const { hosts } = platform;
    await hosts.etcdctl('etcd-1', 'put', 'later', 'lost');
    const args = ['--snapshot', snapshotOf(hosts), '--round', '2'];
    expect(await hosts.operate(write(Operation.restoreCluster(), 1), args)).toMatchObject({ code: 0 });
    await expectWhole(hosts, ['etcd-1']);
    expect(await hosts.etcdctl('etcd-1', 'get', 'later')).toBe('');
  });
});
