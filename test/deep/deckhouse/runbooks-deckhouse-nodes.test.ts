import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';

import { ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import type { Program } from '../../cluster/changed-programs';
import { adopted, changed } from '../../cluster/changed-programs';
import { expectWhole, scriptOf } from '../../conformance/runbooks/runbooks-on-etcd';
import {
  expectNothingLeft as expectNothingLeftOf,
  expectStop as expectStopOf,
  hasty,
} from '../../conformance/runbooks/runbooks-on-platform';
import { asRunning } from '../../deckhouse/running';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticGroups } from '../../judges/deckhouse/static-groups';
import { HOSTS, hostNamed } from '../../judges/etcd/etcd-hosts';
import { giveKubelet } from '../../judges/kubernetes/static-pods';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

const [MASTERS, WORKERS] = [HOSTS.slice(0, 3), HOSTS.slice(3, 6)];

/** One master, and the first workers: Deckhouse sets them up. */
const program =
  (workers: number): Program =>
  (app) =>
    void asRunning(
      new MultiMasterCluster(app, 'judged', {
        replicas: 1,
        distribution: new Deckhouse({ release: DeckhouseRelease.of(DECKHOUSE) }),
        infrastructure: new ExistingHosts({
          masters: [{ ...HOSTS[0]!, bootstrapped: true }],
          workers: WORKERS.slice(0, workers),
          ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/kvorum-prod') },
        }),
      }),
    );

const GROUP_OF_TWO = ['nodegroup', 'worker', '--type=merge', '--patch={"spec":{"staticInstances":{"count":2}}}'];

describeConformance('static Deckhouse nodes', platformNeeds, () => {
  const folder = freshFolder();
  silentStderr();
  let platform: StaticGroups;
  beforeAll(async () => {
    platform = (await StaticGroups.start()) as StaticGroups;
    await platform.register('etcd-1');
    for (const { name } of [...WORKERS, HOSTS[6]!]) await platform.newMachine(name);
    await platform.hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    const { app } = changed(program(2), adopted(program(2), platform.hosts.folder));
    await platform.applyAsAdmin(app.outdir);
    await until('there are two workers', async () => (await nodes()) === 'etcd-1 etcd-4 etcd-5');
    // A machine in reserve, and one that a person has made a node of.
    await instance('etcd-7');
    await platform.addWorker('etcd-6');
    platform.deeds.length = 0;
  });
  afterAll(() => platform.stop());

  const valueOf = (object: readonly string[], path: string): Promise<string> => platform.valueOf(object, path);
  const nodes = (): Promise<string> => valueOf(['nodes'], '.items[*].metadata.name');
  const instances = (): Promise<string> => valueOf(['staticinstances'], '.items[*].metadata.name');
  const count = (group = 'worker'): Promise<string> => valueOf(['nodegroup', group], '.spec.staticInstances.count');
  const isEmpty = (name: string): boolean => !existsSync(join(platform.hosts.folder, name, 'var/lib/bashible'));
  const instance = (name: string): Promise<string> =>
    platform.kubectl(['apply', '--filename=-'], {
      ...{ apiVersion: 'deckhouse.io/v1alpha1', kind: 'StaticInstance' },
      metadata: { name, labels: { 'node-group': 'worker' } },
      spec: {
        address: hostNamed(name).address,
        credentialsRef: { apiVersion: 'deckhouse.io/v1alpha1', kind: 'SSHCredentials', name: 'static-nodes' },
      },
    });
  const write = (operation: Operation, masters = 1): string => {
    const shape = ClusterShape.deckhouse({
      ...{ name: 'judged', release: DECKHOUSE, etcd: EtcdVersion.V3_6 },
      ...{ masters: MASTERS.slice(0, masters), workers: WORKERS },
      bootstrapped: MASTERS.slice(0, masters).map(({ name }) => name),
    });
    return platform.hosts.write(operation.name, scriptOf(operation, shape));
  };
  const expectStop = (path: string, args: readonly string[], why: string): Promise<void> =>
    expectStopOf(platform, platform.hosts.operate(hasty(path), args, 'no'), why);
  const expectNothingLeft = (path: string, args?: readonly string[]): Promise<void> =>
    expectNothingLeftOf(platform, path, args);
  /** Something is otherwise for a moment. */
  const during = async (begin: string, end: string, act: () => Promise<void>): Promise<void> => {
    await platform.kubectl(begin.split(' '));
    try {
      await act();
    } finally {
      await platform.kubectl(end.split(' '));
    }
  };

  test('a worker is not removed while a precondition fails', async () => {
    const path = write(Operation.removeNodes());
    const stops = (node: string, why: string) => (): Promise<void> => expectStop(path, ['--node', node], why);
    const master = 'node-role.kubernetes.io/control-plane';
    await during(`label node etcd-6 ${master}=`, `label node etcd-6 ${master}-`, stops('etcd-6', 'it is a master'));
    await stops('etcd-1', 'etcd-1 is not one of')();
    platform.setQueue('busy');
    await stops('etcd-6', 'the Deckhouse queue is not empty')();
    platform.setQueue('empty');
    const patch = (machineID: string): string =>
      `patch node etcd-6 --subresource=status --type=merge --patch={"status":{"nodeInfo":{"machineID":"${machineID}"}}}`;
    await during(patch('other'), patch('other'), stops('etcd-6', 'another machine answers'));
    await platform.register('etcd-6');
    const refer = (to: string): string =>
      `patch staticinstance etcd-7 --subresource=status --type=merge --patch={"status":{"nodeRef":${to}}}`;
    await during(refer('{"name":"etcd-6"}'), refer('null'), stops('etcd-6', 'its StaticInstance is named etcd-7'));
    // Nobody ends its Pods, so that one with a grace period stays.
    const pod = {
      metadata: { name: 'stays', namespace: 'default' },
      spec: { nodeName: 'etcd-6', containers: [{ name: 'a', image: 'none' }] },
    };
    await platform.kubectl(['apply', '--filename=-'], { apiVersion: 'v1', kind: 'Pod', ...pod });
    await stops('etcd-6', 'Timed out after 3 seconds: /stays')();
    await platform.kubectl(['delete', 'pod', 'stays', '--force', '--grace-period=0']);
    await stops('etcd-6', 'It was not confirmed.')();
    await platform.kubectl(['uncordon', 'etcd-6']);
  });

  test('a worker is removed, and Deckhouse wipes its machine and adds no other one', async () => {
    const { app } = changed(program(1), adopted(program(2), folder()));
    await platform.applyAsAdmin(app.outdir);
    cpSync(join(app.kvorumOutdir, 'judged/runbooks'), join(platform.hosts.folder, 'operator'), { recursive: true });
    const path = join(platform.hosts.folder, 'operator/remove-nodes.sh');
    await platform.hosts.operateWithKills(path, [], 'etcd-5');
    await expectNothingLeft(path);
    expect(platform.deeds.splice(0)).toEqual(['clean etcd-5']);
    expect([await nodes(), await instances(), await count()]).toEqual(['etcd-1 etcd-4 etcd-6', 'etcd-4 etcd-7', '1']);
    expect(isEmpty('etcd-5')).toBe(true);
    expect(await valueOf(['staticinstance', 'etcd-7'], '.metadata.labels')).toBe('{"node-group":"worker"}');
  });

  test('a manually bootstrapped worker is removed', async () => {
    const path = write(Operation.removeNodes());
    await platform.hosts.operateWithKills(path, ['--node', 'etcd-6'], 'etcd-6', undefined, 'begins worker-node');
    await expectNothingLeft(path, ['--node', 'etcd-6']);
    expect(platform.deeds).toEqual([]);
    expect([await nodes(), await count(), isEmpty('etcd-6')]).toEqual(['etcd-1 etcd-4', '1', true]);
  });

  test('a worker whose machine is lost is removed', async () => {
    const { hosts } = platform;
    await platform.kubectl(['label', 'staticinstance', 'etcd-7', 'node.deckhouse.io/allow-bootstrap=false']);
    await instance('etcd-5');
    await platform.kubectl(['patch', ...GROUP_OF_TWO]);
    const phase = (): Promise<string> => valueOf(['staticinstance', 'etcd-5'], '.status.currentStatus.phase');
    await until('etcd-5 is back', async () => (await phase()) === 'Running');
    await hosts.powerOff('etcd-5');
    await platform.kubectl(['delete', 'node', 'etcd-5']);
    platform.deeds.length = 0;
    const path = write(Operation.removeNodes());
    expect(await hosts.operate(path, ['--node', 'etcd-5'], 'etcd-5')).toMatchObject({ code: 0 });
    expect([platform.deeds, await instances(), await count()]).toEqual([[], 'etcd-4 etcd-7', '1']);
    await platform.kubectl(['label', 'staticinstance', 'etcd-7', 'node.deckhouse.io/allow-bootstrap-']);
  });

  test('a node is adopted only with credentials, and only while its group waits for no other machine', async () => {
    await platform.addWorker('etcd-6');
    const path = write(Operation.adoptNodes());
    const stops =
      (why: string, credentials = 'static-nodes') =>
      (): Promise<void> =>
        expectStop(path, ['--node', 'etcd-6', '--credentials', credentials], why);
    await stops('apply the SSHCredentials none', 'none')();
    const ready = (status: string): string =>
      `patch node etcd-6 --subresource=status --type=merge --patch={"status":{"conditions":[{"type":"Ready","status":"${status}"}]}}`;
    await during(ready('False'), ready('True'), stops('the node is not Ready'));
    const labelSelector = { matchExpressions: [{ key: 'rack', operator: 'Exists' }] };
    await platform.kubectl(['apply', '--filename=-'], {
      ...{ apiVersion: 'deckhouse.io/v1', kind: 'NodeGroup', metadata: { name: 'racks' } },
      spec: { nodeType: 'Static', staticInstances: { count: 0, labelSelector } },
    });
    const join = (group: string): string => `label node etcd-6 node.deckhouse.io/group=${group} --overwrite`;
    await during(join('racks'), join('worker'), stops('the group racks selects its machines by expressions'));
    await instance('etcd-6');
    await stops('a StaticInstance of its name waits for a new machine')();
    await platform.kubectl(['delete', 'staticinstance', 'etcd-6']);
    await during(
      'label staticinstance etcd-7 node.deckhouse.io/allow-bootstrap=false',
      'label staticinstance etcd-7 node.deckhouse.io/allow-bootstrap-',
      async () => {
        const patch = (to: number): string =>
          `patch nodegroup worker --type=merge --patch={"spec":{"staticInstances":{"count":${to}}}}`;
        const now = Number(await count());
        await during(patch(now + 1), patch(now), stops('waits for another machine'));
      },
    );
  });

  test.each([
    ['etcd-6', 'worker', undefined],
    ['etcd-1', 'master', 'begins count'],
  ])(
    '%s is adopted, and remains the same node',
    async (name, group, only) => {
      const path = write(Operation.adoptNodes());
      const uids = await valueOf(['nodes'], '.items[*].metadata.uid');
      const before = Number(await count(group));
      await platform.hosts.operateWithKills(path, ['--node', name], name, undefined, only);
      await expectNothingLeft(path, ['--node', name]);
      expect(platform.deeds.splice(0)).toEqual([`adopt ${name}`]);
      expect(await valueOf(['nodes'], '.items[*].metadata.uid')).toBe(uids);
      expect(await valueOf(['staticinstance', name], '.status.currentStatus.phase')).toBe('Running');
      expect(await valueOf(['staticinstance', 'etcd-7'], '.metadata.labels')).toBe('{"node-group":"worker"}');
      expect(await count(group)).toBe(`${before + 1}`);
      await expectWhole(platform.hosts, ['etcd-1']);
    },
    400_000,
  );

  test('manually bootstrapped masters become workers, and keep their nodes', async () => {
    const { hosts } = platform;
    for (const { name } of MASTERS.slice(1)) {
      await platform.newMachine(name);
      await platform.makeMaster(name);
    }
    giveKubelet(
      hosts,
      MASTERS.map(({ name }) => name),
    );
    for (const { name } of MASTERS) await hosts.shell(name, 'systemctl start etcd.service');
    const operation = (group: string): Operation =>
      Operation.scaleMasters({ to: ['etcd-1'], former: 'workers', group });
    await expectStop(write(operation('system'), 3), [], 'there is no group system of static nodes');
    const path = write(operation('worker'), 3);
    const refer = (to: string): string =>
      `patch staticinstance etcd-7 --subresource=status --type=merge --patch={"status":{"nodeRef":${to}}}`;
    const stops = (): Promise<void> =>
      expectStop(path, [], 'etcd-3 has a StaticInstance, which cannot change its group');
    await during(refer('{"name":"etcd-3"}'), refer('null'), stops);
    await hosts.shell('etcd-2', 'touch /var/lib/no-api');
    await expectStop(path, [], 'its API server is not ready');
    await hosts.shell('etcd-2', 'rm -f /var/lib/no-api');
    const uids = await valueOf(['nodes'], '.items[*].metadata.uid');
    // Deckhouse makes one each night.
    await hosts.shell('etcd-2', 'touch /var/lib/etcd/etcd-backup.tar.gz');
    // Each of them is confirmed by its name.
    await hosts.operateWithKills(path, ['--until', 'members-after-etcd-3'], 'etcd-3', undefined, 'begins strip-etcd-3');
    await hosts.operateWithKills(path, [], 'etcd-2', undefined, 'begins worker-etcd-2');
    await expectNothingLeft(path);
    expect(platform.deeds.splice(0)).toEqual(['dismiss etcd-3', 'dismiss etcd-2']);
    expect(await valueOf(['nodes'], '.items[*].metadata.uid')).toBe(uids);
    expect(await valueOf(['node', 'etcd-2'], '.metadata.labels.node\\.deckhouse\\.io/group')).toBe('worker');
    const left = [
      'etc/kubernetes/admin.conf',
      'etc/kubernetes/pki/etcd',
      'var/lib/etcd/member',
      'var/lib/etcd/etcd-backup.tar.gz',
    ];
    expect(left.filter((file) => existsSync(join(hosts.folder, 'etcd-2', file)))).toEqual([]);
    expect(await valueOf(['moduleconfig', 'global'], '.spec.settings.highAvailability')).toBe('false');
    await expectWhole(hosts, ['etcd-1']);
  });
});
