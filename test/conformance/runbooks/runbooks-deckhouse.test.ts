import { ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation, runbooksOf } from 'kvorum/operations';

import type { Program } from '../../cluster/changed-programs';
import { asRunning } from '../../deckhouse/running';
import { platformNeeds } from '../../judges/deckhouse/release';
import { bringRelease, installRelease, setChannel } from '../../judges/deckhouse/release-channel';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import type { Outcome } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { expectWhole, scriptOf } from './runbooks-on-etcd';
import {
  changeMasters,
  expectDone as expectDoneOf,
  expectGivesUp,
  expectStop as expectStopOf,
} from './runbooks-on-platform';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);

/** Deckhouse on hosts that exist: dhctl has set up the first master. */
function program(masters: 1 | 3): Program {
  return (app) =>
    void asRunning(
      new MultiMasterCluster(app, 'prod', {
        replicas: masters,
        distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
        infrastructure: new ExistingHosts({
          masters: HOSTS.slice(0, masters).map((host, i) => ({ ...host, ...(i === 0 ? { bootstrapped: true } : {}) })),
          ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/kvorum-prod') },
        }),
      }),
    );
}

describeConformance('the Deckhouse masters on static hosts', platformNeeds, () => {
  const folder = freshFolder();
  silentStderr();
  let platform: StaticPlatform;
  beforeAll(async () => {
    platform = await StaticPlatform.start('1.76');
    for (const name of ['etcd-2', 'etcd-3']) await platform.newMachine(name);
  });
  afterAll(() => platform.stop());

  const change = (from: 1 | 3, to: 1 | 3): Promise<string> =>
    changeMasters(platform, folder(), program(from), program(to));
  const expectStop = (run: Promise<Outcome>, why: string): Promise<void> => expectStopOf(platform, run, why);
  const expectDone = (path: string, typed?: string): Promise<void> => expectDoneOf(platform, path, [], typed);

  test('one becomes three, one StaticInstance at a time', async () => {
    const { hosts } = platform;
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    const path = await change(1, 3);
    platform.setQueue('busy');
    await expectGivesUp(platform, path, 'the Deckhouse queue is not empty');
    platform.setQueue('empty');
    await hosts.shell('etcd-2', 'mkdir /var/lib/etcd/member');
    await expectStop(hosts.operate(path, [], 'no'), 'It was not confirmed.');
    await expectDone(path, 'etcd-2');
    expect(platform.deeds).toEqual(['join etcd-2', 'join etcd-3']);
    expect(await platform.valueOf(['moduleconfig', 'global'], '.spec.settings.highAvailability')).toBe('true');
    await expectWhole(hosts, NAMES);
  });

  test('the next release is approved when every node runs a Kubernetes version that it supports', async () => {
    const { hosts } = platform;
    const shape = ClusterShape.deckhouse({ release: '1.76', etcd: EtcdVersion.V3_6, masters: HOSTS.slice(0, 3) });
    const upgrade = Operation.upgradeDeckhouse({ to: '1.77', oldestKubernetes: '1.32' });
    const path = hosts.write(upgrade.name, scriptOf(upgrade, shape));
    await expectStop(hosts.operate(path), 'the cluster has no release channel');
    await setChannel(platform, 'Stable');
    for (const name of NAMES) await platform.setKubelet(name, name === 'etcd-3' ? 'v1.31.9' : 'v1.33.1');
    await expectGivesUp(platform, path, 'a node has the old version v1.31.9');
    await platform.setKubelet('etcd-3', 'v1.32.0');
    await bringRelease(platform, 'v1.77.2');
    await expectStop(hosts.operate(path, [], 'no'), 'It was not confirmed.');
    await Promise.all([expectDone(path, 'v1.77'), installRelease(platform, 'v1.77.2')]);
  });

  test('from 1.77 on, a master works only while its static Pods are ready and no operation is pending', async () => {
    const { hosts } = platform;
    const shape = ClusterShape.deckhouse({ release: '1.77', etcd: EtcdVersion.V3_6, masters: HOSTS.slice(0, 3) });
    const path = hosts.write('renew-certificates', scriptOf(Operation.renewCertificates(), shape));
    const operation = (name: string, nodeName: string, step: string) => ({
      ...{ apiVersion: 'control-plane.deckhouse.io/v1alpha1', kind: 'ControlPlaneOperation' },
      metadata: { name, namespace: 'kube-system' },
      spec: { nodeName, component: 'Etcd', approved: true, steps: [step] },
    });
    const items = [operation('observe', 'etcd-1', 'CertObserve'), operation('sync', 'etcd-3', 'SyncManifests')];
    await platform.kubectl(['create', '--filename=-'], { apiVersion: 'v1', kind: 'List', items });
    await platform.setPodReady('kube-scheduler-etcd-2', false);
    const { stdout } = await hosts.operate(path, ['--check']);
    await platform.setPodReady('kube-scheduler-etcd-2', true);
    expect(stdout.match(/^.* works-.*/gm)).toEqual([
      expect.stringMatching(/^ok +works-etcd-1/),
      expect.stringMatching(/^todo +works-etcd-2.*the Pod kube-scheduler-etcd-2 is not ready/),
      expect.stringMatching(/^todo +works-etcd-3.*the ControlPlaneOperation sync has not finished/),
    ]);
  });

  test('status.sh reports only what the test hosts lack, even if the addresses come from the API', async () => {
    const { hosts } = platform;
    const masters = HOSTS.slice(0, 3);
    const lacking = /the kubelet is not running|there is no backup|(DNS|Pod network) was not checked/;
    for (const machines of ['static', 'cloud'] as const) {
      const shape = ClusterShape.deckhouse({ release: '1.76', etcd: EtcdVersion.V3_6, masters, machines });
      const { stdout } = await hosts.operate(hosts.write('status', runbooksOf(shape)[0]!.text()));
      expect(stdout.match(/^etcd-\d .*(leader|member) .* ready .* empty/gm)).toHaveLength(3);
      const findings = stdout.match(/^! .*/gm) ?? [];
      expect(findings.filter((line) => !lacking.test(line))).toEqual([]);
    }
    const shape = ClusterShape.deckhouse({ release: '1.76', etcd: EtcdVersion.V3_6, masters });
    await platform.kubectl(['label', 'staticinstance', 'etcd-3', 'kvorum/in-reserve=']);
    const { stdout } = await hosts.operate(hosts.write('status', runbooksOf(shape)[0]!.text()));
    await platform.kubectl(['label', 'staticinstance', 'etcd-3', 'kvorum/in-reserve-']);
    expect(stdout).toContain('! Deckhouse may not use etcd-3 until you finish remove-nodes or adopt-nodes\n');
  });

  test('three become one, after a check of the remaining masters', async () => {
    const { hosts } = platform;
    const path = await change(3, 1);
    await hosts.shell('etcd-1', 'touch /var/lib/no-api');
    await expectGivesUp(platform, path, 'its API server is not ready');
    await hosts.shell('etcd-1', 'rm /var/lib/no-api');
    await hosts.etcdctl('etcd-1', 'member', 'add', 'late', '--learner', '--peer-urls=https://10.77.0.14:2380');
    await expectGivesUp(platform, path, 'a member that the plan does not know');
    const list = await hosts.etcdctl('etcd-1', 'member', 'list');
    await hosts.etcdctl('etcd-1', 'member', 'remove', /^(\w+), .*10\.77\.0\.14/m.exec(list)![1]!);
    await expectDone(path);
    expect(platform.deeds.slice(2)).toEqual(['dismiss etcd-3', 'clean etcd-3', 'dismiss etcd-2', 'clean etcd-2']);
    expect(await platform.valueOf(['moduleconfig', 'global'], '.spec.settings.highAvailability')).toBe('false');
    expect(await platform.valueOf(['nodegroup', 'master'], '.spec.staticInstances.count')).toBe('0');
    expect(await platform.valueOf(['staticinstances'], '.items[*].metadata.name')).toBe('');
    await expectWhole(hosts, ['etcd-1']);
  });
});
