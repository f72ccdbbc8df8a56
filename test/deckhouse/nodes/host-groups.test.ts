import * as fc from 'fast-check';
import { ClusterApp, ExistingHosts, KvorumError, MultiMasterCluster, SecretValue } from 'kvorum';
import type { ExistingHostsProps, HostGroup } from 'kvorum';
import type { AddNodeGroupOptions, DeckhouseProps } from 'kvorum/deckhouse';
import { Cni, Deckhouse, DeckhouseRelease, StaticNodeGroup } from 'kvorum/deckhouse';

import type { ObjectSchema } from '../../../lib/core/schema/schema';
import { NODE_GROUP_SPEC } from '../../../lib/deckhouse/kinds/node-group-spec';
import { fitting } from '../../conformance/random-values';
import { refusals, refusalsWithPath, errorsOf } from '../../support/errors';
import { found } from '../../support/findings';
import type { Manifest } from '../../support/manifests';
import { manifestOf, manifestsOf } from '../../support/manifests';
import { runs } from '../../support/seed';
import { program } from '../objects';
import { asRunning } from '../running';

// What groups of hosts have in common, how the cluster reaches them, and how a running cluster is taken over.

const access = (user: string, port?: number) => ({
  user,
  privateKey: SecretValue.fromEnv(`KEY_OF_${user.toUpperCase()}`),
  ...(port === undefined ? {} : { port }),
});
const masters = [0, 1, 2].map((i) => ({ name: `m${i}`, address: `10.0.0.1${i}` }));
const workers = [
  { name: 'front-0', address: '10.0.0.30', group: 'front' },
  { name: 'worker-0', address: '10.0.0.20' },
];
const cluster = (hosts: Partial<ExistingHostsProps> = {}, deckhouse: DeckhouseProps = {}): MultiMasterCluster =>
  asRunning(
    new MultiMasterCluster(ClusterApp.forTesting(), 'prod', {
      replicas: 3,
      distribution: new Deckhouse({
        release: DeckhouseRelease.V1_76,
        cni: Cni.cilium(),
        deckhouse: { releaseChannel: 'Stable' },
        ...deckhouse,
      }),
      infrastructure: new ExistingHosts({ masters, workers, ssh: access('caps'), ...hosts }),
    }),
  );
const withArbiter = (group: HostGroup): MultiMasterCluster =>
  new MultiMasterCluster(ClusterApp.forTesting(), 'prod', {
    replicas: '2+arbiter',
    distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium() }),
    infrastructure: new ExistingHosts({
      masters: masters.slice(0, 2),
      arbiter: { name: 'third', address: '10.0.0.19' },
      groups: { master: group, arbiter: group },
    }),
  });
const objectsOf = (of: MultiMasterCluster): readonly Manifest[] => [
  ...manifestsOf(of),
  ...manifestsOf(of.secretsChart()),
];

const FRONT: HostGroup & AddNodeGroupOptions = {
  labels: { 'node-role.deckhouse.io/frontend': '' },
  annotations: { 'example.com/owner': 'web' },
  taints: [{ key: 'dedicated.deckhouse.io', value: 'frontend', effect: 'NoExecute' }],
  disruptions: { approvalMode: 'Manual' },
  kubelet: { maxPods: 60 },
  cri: { type: 'Containerd' },
  chaos: { mode: 'DrainAndDelete', period: '24h' },
};
const FRONT_SPEC = {
  nodeType: 'Static',
  nodeTemplate: { labels: FRONT.labels, annotations: FRONT.annotations, taints: FRONT.taints },
  disruptions: FRONT.disruptions,
  kubelet: FRONT.kubelet,
  cri: FRONT.cri,
  chaos: FRONT.chaos,
  staticInstances: { count: 1, labelSelector: { matchLabels: { 'node-group': 'front' } } },
};

describe('a group of hosts has the options of a node group', () => {
  it('in the description of the hosts', () => {
    const prod = cluster({ groups: { front: FRONT } });
    expect(manifestOf(manifestsOf(prod), 'NodeGroup', 'front').spec).toEqual(FRONT_SPEC);
    expect(found(prod.node.root)).toEqual([]);
  });

  it('through addNodeGroup, which returns the group that hosts refer to', () => {
    const prod = cluster();
    const [group] = prod.deckhouse.nodeGroups.filter(({ groupName }) => groupName === 'front');
    expect(prod.deckhouse.addNodeGroup('front', FRONT)).toBe(group);
    expect(manifestOf(manifestsOf(prod), 'NodeGroup', 'front').spec).toEqual(FRONT_SPEC);
    expect(manifestOf(manifestsOf(prod), 'NodeGroup', 'worker').spec.nodeTemplate).toBeUndefined();
    expect(found(prod.node.root)).toEqual([]);
  });

  it('and so do the masters and the arbiter, in addition to their role settings', () => {
    const labels = { 'example.com/rack': 'a' };
    const prod = withArbiter({ labels });
    const labelsOf = (name: string): unknown =>
      manifestOf(manifestsOf(prod), 'NodeGroup', name).spec.nodeTemplate.labels;
    expect([labelsOf('master'), labelsOf('arbiter')]).toEqual([
      { ...labels, 'node-role.kubernetes.io/control-plane': '', 'node-role.kubernetes.io/master': '' },
      { ...labels, 'node.deckhouse.io/etcd-arbiter': '' },
    ]);
  });

  it("a group's taint is tolerated by Deckhouse", () => {
    const prod = cluster({ groups: { front: { taints: [{ key: 'example.com/front', effect: 'NoExecute' }] } } });
    const { settings } = manifestOf(manifestsOf(prod), 'ModuleConfig', 'global').spec;
    expect(settings.modules.placement.customTolerationKeys).toEqual(['example.com/front']);
  });

  it.each<[string, () => unknown, readonly string[]]>([
    ['a group without hosts', () => cluster({ groups: { frnt: FRONT } }), ['KV2004 infrastructure.groups.frnt']],
    [
      'a name of Object',
      () => cluster({ groups: { constructor: FRONT } }),
      ['KV2004 infrastructure.groups.constructor'],
    ],
    ['a list of groups', () => cluster({ groups: [FRONT] as never }), ['KV2004 infrastructure.groups']],
    [
      'a number as taints of the arbiter',
      () => withArbiter({ taints: 5 as never }),
      Array(2).fill('KV1203 spec.nodeTemplate.taints'),
    ],
    [
      'a text as group',
      () => cluster({ groups: { front: 'labels' } as never }),
      ['KV2004 infrastructure.groups.front'],
    ],
    [
      'a misspelt option',
      () => cluster({ groups: { front: { lables: {} } } as never }),
      ['KV1201 infrastructure.groups.front.lables'],
    ],
    [
      'a count, which the hosts decide',
      () => cluster({ groups: { front: { count: 3 } } as never }),
      ['KV1201 infrastructure.groups.front.count'],
    ],
    [
      'an option that hosts cannot have',
      () => cluster({ groups: { front: { disruptions: { approvalMode: 'RollingUpdate' } } } }),
      ['KV3307 spec.disruptions.approvalMode'],
    ],
  ])('%s is rejected', (_, program, expected) => {
    expect(refusals(program)).toEqual(expected);
  });

  it.each<[string, HostGroup | undefined, AddNodeGroupOptions, string]>([
    ['described where the hosts are', FRONT, FRONT, 'KV3006 prod name'],
    ['of another type', undefined, { nodeType: 'CloudStatic' }, 'KV1204 prod/front nodeType'],
    ['with a count of its own', undefined, { count: 5 }, 'KV1201 prod/front count'],
    [
      'with a fault',
      undefined,
      { kubelet: { maxPods: '5' as never } },
      'KV1203 prod/front/Resource spec.kubelet.maxPods',
    ],
  ])('addNodeGroup rejects a group of hosts %s', (_, described, options, expected) => {
    const prod = cluster(described === undefined ? {} : { groups: { front: described } });
    expect(refusalsWithPath(() => prod.deckhouse.addNodeGroup('front', options))).toEqual([expected]);
  });

  it('addNodeGroup describes a group only once', () => {
    const { deckhouse } = cluster();
    deckhouse.addNodeGroup('front', FRONT);
    expect(refusals(() => deckhouse.addNodeGroup('front', FRONT))).toEqual(['KV3006 name']);
  });

  it('labels on a single host are rejected, with a hint where they belong', () => {
    const [error] = errorsOf(() => cluster({ workers: [{ ...workers[0]!, labels: { a: 'b' } }] }));
    expect(error?.message).toContain('groups: { front: { labels: { ... } } }');
  });
});

describe('random options', () => {
  const { nodeTemplate, disruptions, kubelet, cri, update, chaos, fencing, gpu } = (NODE_GROUP_SPEC as ObjectSchema)
    .fields;
  const fields = { disruptions, kubelet, cri, update, chaos, fencing, gpu } as ObjectSchema['fields'];
  const generation = { release: DeckhouseRelease.V1_76, texts: {} };
  const traits = fc
    .tuple(fitting(nodeTemplate!.shape, generation), fitting({ type: 'object', fields }, generation))
    .map(([template, others]) => ({ ...(template as object), ...(others as object) }));

  /** The spec of a group without what its hosts decide, or the codes of the refusal. */
  const specOf = (program: () => Manifest): unknown => {
    try {
      const { staticInstances: _staticInstances, ...spec } = program().spec;
      return spec;
    } catch (e) {
      if (KvorumError.isKvorumError(e)) return e.all.map(({ code }) => code);
      // Some rules run during the synth, whose errors cdk8s joins into one text.
      const codes = (e as Error).message.match(/(?<=^ {2}\[.*\] )KV\d+/gm);
      if (codes === null) throw e;
      return [...codes];
    }
  };
  const front = (prod: MultiMasterCluster): Manifest => manifestOf(manifestsOf(prod), 'NodeGroup', 'front');

  it('produce the same host group as a standalone group, wherever they are given', async () => {
    let accepted = 0;
    await fc.assert(
      fc.property(traits, (given) => {
        const alone = specOf(() => {
          const { chart } = program('1.76');
          new StaticNodeGroup(chart, 'front', given);
          return manifestOf(manifestsOf(chart), 'NodeGroup');
        });
        expect(specOf(() => front(cluster({ groups: { front: given } })))).toEqual(alone);
        const added = (): Manifest => {
          const prod = cluster();
          prod.deckhouse.addNodeGroup('front', given);
          return front(prod);
        };
        expect(specOf(added)).toEqual(alone);
        if (!Array.isArray(alone)) accepted += 1;
      }),
      { ...runs(60), examples: [[{ kubelet: { memorySwap: { limitedSwap: { size: '1G' } } } }]] },
    );
    expect(accepted).toBeGreaterThan(10);
  });
});

describe('SSH access', () => {
  const usersOf = (of: MultiMasterCluster): object =>
    Object.fromEntries(
      objectsOf(of)
        .filter(({ kind }) => kind === 'SSHCredentials')
        .map(({ metadata, spec }) => [metadata.name, [spec.user, spec.sshPort]]),
    );
  const credentialsOf = (of: MultiMasterCluster): object =>
    Object.fromEntries(
      objectsOf(of)
        .filter(({ kind }) => kind === 'StaticInstance')
        .map(({ metadata, spec }) => [metadata.name, spec.credentialsRef.name]),
    );
  const connectionOf = (of: MultiMasterCluster): string | undefined =>
    (of.node.root as ClusterApp).render().find(({ path }) => path.endsWith('connection.yml'))?.text;

  it('can differ between the installer and the cluster', () => {
    const prod = cluster({ installerSsh: access('admin', 2200) });
    expect(connectionOf(prod)).toMatch(/sshUser: admin\n[^]*sshPort: 2200\n/);
    expect(usersOf(prod)).toEqual({ 'static-nodes': ['caps', undefined] });
  });

  it('is the same for both if the program gives only one', () => {
    expect(connectionOf(cluster())).toContain('sshUser: caps\n');
  });

  it('may be for the installer only', () => {
    const prod = new MultiMasterCluster(ClusterApp.forTesting(), 'prod', {
      replicas: 3,
      distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium() }),
      infrastructure: new ExistingHosts({ masters, installerSsh: access('admin') }),
    });
    asRunning(prod);
    expect(connectionOf(prod)).toContain('sshUser: admin\n');
    expect([usersOf(prod), credentialsOf(prod)]).toEqual([{}, {}]);
  });

  it.each([
    ['1.76', /sudoPassword: <secret:env:SUDO\|line>/],
    ['1.75', /^(?![^]*sudoPassword)/],
  ])('passes the sudo password to dhctl if its file supports that: %s', (version, expected) => {
    const release = DeckhouseRelease.of(version);
    const prod = cluster(
      { installerSsh: { ...access('admin'), sudoPassword: SecretValue.fromEnv('SUDO') } },
      { release },
    );
    expect(connectionOf(prod)).toMatch(expected);
  });

  it('with only a password works for the installer from 1.76', () => {
    const installerSsh = { user: 'admin', sudoPassword: SecretValue.fromEnv('SUDO') };
    expect(connectionOf(cluster({ installerSsh }))).toContain('sshUser: admin\n');
    expect(connectionOf(cluster({ installerSsh }, { release: DeckhouseRelease.V1_75 }))).toBeUndefined();
  });

  it('may differ for a group and for a host', () => {
    const prod = cluster({
      groups: { front: { ssh: access('web', 2222) } },
      workers: [...workers, { name: 'old', address: '10.0.0.21', ssh: access('root') }],
    });
    expect(usersOf(prod)).toEqual({
      'static-nodes': ['caps', undefined],
      'static-nodes-front': ['web', 2222],
      'old.static-nodes': ['root', undefined],
    });
    expect(credentialsOf(prod)).toEqual({
      m1: 'static-nodes',
      m2: 'static-nodes',
      'front-0': 'static-nodes-front',
      'worker-0': 'static-nodes',
      old: 'old.static-nodes',
    });
  });

  it('for the installer is taken from the master that it sets up', () => {
    const [first, ...others] = masters;
    expect(connectionOf(cluster({ masters: [{ ...first!, ssh: access('first') }, ...others] }))).toContain(
      'sshUser: first\n',
    );
  });

  it.each<[string, Partial<ExistingHostsProps>, string]>([
    ['the installer', { installerSsh: { user: 'ops' } }, 'KV2006 infrastructure.installerSsh'],
    ['a group', { groups: { front: { ssh: { user: 'ops' } } } }, 'KV2006 infrastructure.groups.front.ssh'],
    ['a host', { workers: [{ ...workers[0]!, ssh: { user: 'ops' } }] }, 'KV2006 infrastructure.workers[0].ssh'],
  ])('without credentials is rejected for %s', (_, hosts, expected) => {
    expect(refusals(() => cluster(hosts))).toEqual([expected]);
  });
});

describe('a running cluster is taken over', () => {
  it('with its selector label and credentials name', () => {
    const prod = cluster({}, { selectorLabel: 'role', credentialsName: 'caps' });
    const objects = objectsOf(prod);
    expect(manifestOf(objects, 'SSHCredentials').metadata.name).toBe('caps');
    expect(manifestOf(objects, 'StaticInstance', 'm1')).toMatchObject({
      metadata: { labels: { role: 'master' } },
      spec: { credentialsRef: { name: 'caps' } },
    });
    for (const group of ['master', 'front', 'worker']) {
      const { labelSelector } = manifestOf(objects, 'NodeGroup', group).spec.staticInstances;
      expect(labelSelector).toEqual({ matchLabels: { role: group } });
    }
    expect(found(prod.node.root)).toEqual([]);
  });

  it('with a custom selector for a group', () => {
    const selector = (role: string) => ({ labelSelector: { matchLabels: { role } } });
    const prod = cluster({ groups: { front: selector('system') } }, { masters: selector('cp') });
    const labelsOf = (name: string): unknown => manifestOf(manifestsOf(prod), 'StaticInstance', name).metadata.labels;
    expect([labelsOf('m1'), labelsOf('front-0')]).toEqual([{ role: 'cp' }, { role: 'system' }]);
    expect(found(prod.node.root)).toEqual([]);
  });

  it('with the selector of a group whose hosts are all nodes already', () => {
    const labelSelector = { matchLabels: { role: 'system' } };
    const nodes = [{ ...workers[0]!, bootstrapped: true }];
    const prod = cluster({ workers: nodes, groups: { front: { labelSelector } } });
    expect(manifestOf(manifestsOf(prod), 'NodeGroup', 'front').spec.staticInstances).toEqual({
      count: 0,
      labelSelector,
    });
    expect(found(prod.node.root)).toEqual([]);
  });

  it.each<[string, DeckhouseProps, readonly string[]]>([
    ['selectorLabel', { selectorLabel: 'no label' }, ['KV1206 selectorLabel']],
    ['credentialsName', { credentialsName: 'No Name' }, ['KV1206 credentialsName']],
  ])('an invalid %s is rejected', (_, deckhouse, expected) => {
    expect(refusals(() => cluster({}, deckhouse))).toEqual(expected);
  });
});
