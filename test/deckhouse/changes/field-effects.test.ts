/** What Deckhouse does after a change, as the plan names it. The pages of fields say where each effect is known from. */
import { ApiObject } from 'cdk8s';
import type { MultiMasterCluster } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import type { NodeGroupConfigurationSpec } from 'kvorum/deckhouse';
import { NodeGroupConfiguration } from 'kvorum/deckhouse';

import { fieldEffect } from '../../../lib/changes/compare/field-effects';
import type { ClusterRecord } from '../../../lib/changes/lock/cluster-record';
import { listGuardedFields } from '../../../lib/core/schema/guarded-fields';
import { KINDS } from '../../../lib/deckhouse/kinds';
import { secretSchema } from '../../../lib/deckhouse/kinds/kind';
import { compareClusters, FIELD_EFFECTS } from '../../../lib/plan/compare-clusters';
import { driftedFields } from '../../../lib/tools/drift/drifted-fields';
import { recordOf, rowsBetween } from '../../changes/records';
import { kvorum } from '../../cli/kvorum';
import type { Program } from '../../cluster/changed-programs';
import { adopted, changed } from '../../cluster/changed-programs';
import { onHosts, workersOf } from '../../cluster/deployed-programs';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

const folder = freshFolder();
silentStderr();

const CONTROL_PLANE = 'restarts the control plane';
const NODES = 'adds or removes nodes';

/** The effect of a new value by the tables, with its note. */
function effectOf(object: string, path: string, value: unknown): string {
  const [kind, name = ''] = object.split('/');
  const table = KINDS.find((one) => one.kind === kind)!;
  const place = `${kind === 'ModuleConfig' ? 'spec.settings.' : ''}${path}`;
  const document = place.split('.').reduceRight((inner, key) => ({ [key]: inner }), value);
  const field = listGuardedFields(secretSchema(table, name), document, table.change).find(
    (one) => one.property === place,
  );
  if (field === undefined) return 'in place';
  const { effect, runbook, note } = fieldEffect(FIELD_EFFECTS, undefined, field);
  return [runbook ?? effect, ...(note === undefined ? [] : [note])].join('; ');
}

const WITH_KUBELET = `${CONTROL_PLANE}; kubelet restarts, too, if it reads the value`;
const FOR_NEW_PODS = `${CONTROL_PLANE}; Pods keep the old value until you restart them`;
const REBOOTS = 'in place; Pods may be unreachable until you have rebooted all nodes';

describe.each<readonly [string, readonly (readonly [path: string, value: unknown, effect: string])[]]>([
  [
    'ModuleConfig/control-plane-manager',
    [
      ['apiserver.loadBalancer.port', 8443, 'in place'],
      ['apiserver.loadBalancer.sourceRanges', ['10.0.0.0/8'], 'in place'],
      ['apiserver.publishAPI.loadBalancer.port', 8443, 'in place'],
      ['apiserver.certSANs', ['api.example.com'], CONTROL_PLANE],
      ['apiserver.serviceAccount.issuer', 'https://api.example.com', FOR_NEW_PODS],
      ['apiserver.encryptionEnabled', true, `${CONTROL_PLANE}; it cannot be switched off again`],
      ['etcd.maxDbSize', 4294967296, CONTROL_PLANE],
      ['etcd.backup.cronSchedule', '0 3 * * *', 'in place'],
      ['enabledFeatureGates', ['ComponentFlagz'], WITH_KUBELET],
      ['nodeMonitorGracePeriodSeconds', 20, WITH_KUBELET],
      ['failedNodePodEvictionTimeoutSeconds', 60, FOR_NEW_PODS],
      ['encryptionAlgorithm', 'RSA-4096', CONTROL_PLANE],
      ['resourcesRequests.cpu', '2000m', CONTROL_PLANE],
    ],
  ],
  ['ModuleConfig/global', [['modules.resourcesRequests.controlPlane.cpu', '2000m', CONTROL_PLANE]]],
  [
    'ModuleConfig/deckhouse',
    [
      ['bundle', 'Minimal', 'refused'],
      ['logLevel', 'Debug', 'in place'],
    ],
  ],
  ['ModuleConfig/node-manager', [['instancePrefix', 'new', 'replaces nodes']]],
  ['ModuleConfig/cni-cilium', [['tunnelMode', 'VXLAN', REBOOTS]]],
  ['ModuleConfig/cni-flannel', [['podNetworkMode', 'VXLAN', REBOOTS]]],
  [
    'NodeGroup',
    [
      ['spec.nodeType', 'Static', 'refused'],
      ['spec.cri.type', 'ContainerdV2', 'disrupts nodes'],
      ['spec.cri.type', 'NotManaged', 'in place'],
      ['spec.cri.containerd.maxConcurrentDownloads', 5, 'restarts kubelet'],
      ['spec.cri.notManaged.criSocketPath', '/run/cri.sock', 'restarts kubelet'],
      ['spec.kubelet.maxPods', 200, 'restarts kubelet'],
      ['spec.cloudInstances.classReference.name', 'larger', 'replaces nodes'],
      ['spec.cloudInstances.minPerZone', 2, NODES],
      ['spec.cloudInstances.standby', 2, NODES],
      ['spec.cloudInstances.maxSurgePerZone', 2, 'in place'],
      ['spec.gpu.sharing', 'MIG', 'unknown'],
      ['spec.nodeTemplate.labels', { tier: 'db' }, 'in place'],
    ],
  ],
  [
    'YandexInstanceClass',
    [
      ['spec.cores', 8, 'replaces nodes'],
      ['spec.networkType', 'SoftwareAccelerated', 'new machines only'],
    ],
  ],
  [
    'ClusterConfiguration',
    [
      ['podSubnetCIDR', '10.0.0.0/16', 'refused'],
      ['defaultCRI', 'ContainerdV2', 'disrupts nodes'],
      ['encryptionAlgorithm', 'RSA-4096', CONTROL_PLANE],
      ['clusterDomain', 'corp.local', 'unknown'],
    ],
  ],
  ['StaticClusterConfiguration', [['internalNetworkCIDRs', ['10.0.0.0/24'], 'restarts kubelet']]],
  [
    'YandexClusterConfiguration',
    [
      ['masterNodeGroup.replicas', 5, 'scale-masters'],
      ['masterNodeGroup.instanceClass.cores', 8, 'stops machines'],
      ['masterNodeGroup.instanceClass.memory', 16384, 'stops machines'],
      ['masterNodeGroup.instanceClass.imageID', 'fd8other', 'rebuild-masters'],
      ['masterNodeGroup.instanceClass.diskSizeGB', 80, 'rebuild-masters'],
      ['masterNodeGroup.instanceClass.etcdDiskSizeGb', 20, 'by hand'],
      ['nodeNetworkCIDR', '10.1.0.0/22', 'refused'],
      ['sshPublicKey', 'ssh-ed25519 AAAA', 'new machines only'],
    ],
  ],
])('%s', (object, effects) => {
  it.each(effects)('%s %j: %s', (path, value, effect) => {
    expect(effectOf(object, path, value)).toBe(effect);
  });
});

const rows = (before: Program, after: Program): readonly string[] => rowsBetween(recordOf(before), recordOf(after));

const beside =
  (add: (cluster: MultiMasterCluster) => unknown): Program =>
  (app) => {
    onHosts()(app);
    add(app.node.findChild('prod') as MultiMasterCluster);
  };

describe('a NodeGroupConfiguration', () => {
  const RUNS = 'bashible runs on every node of its groups';
  const script = (spec: Partial<NodeGroupConfigurationSpec> = {}, labels = {}): Program =>
    beside(
      (cluster) =>
        new NodeGroupConfiguration(cluster, 'tune', {
          metadata: { name: 'tune.sh', labels },
          spec: { nodeGroups: ['database'], bundles: ['*'], content: '#!/bin/bash\ntrue\n', ...spec },
        }),
    );
  const SUBJECT = 'NodeGroupConfiguration tune.sh';

  it.each<readonly [string, Program, Program, string]>([
    ['is added', onHosts(), script(), `+ ${SUBJECT} | ${RUNS}`],
    ['has another script', script(), script({ content: '#!/bin/bash\nsync\n' }), `~ ${SUBJECT} | content | ${RUNS}`],
    [
      'has other groups',
      script(),
      script({ nodeGroups: ['*'] }),
      `~ ${SUBJECT} | nodeGroups | - database + * | ${RUNS}`,
    ],
    [
      'is removed',
      script(),
      onHosts(),
      `- ${SUBJECT} | ${RUNS}; the other steps run again, and the changes made by this step are not reverted`,
    ],
    ['has another label', script({}, { a: 'b' }), script({}, { a: 'c' }), `~ ${SUBJECT} | metadata.labels.a | b -> c`],
  ])('that %s', (_, before, after, row) => {
    expect(rows(before, after)).toEqual([row]);
  });

  it('has its effect against a lock without contents', () => {
    const { contents: _contents, ...old } = recordOf(script());
    expect(rowsBetween(old, recordOf(script({ weight: 10 })))).toEqual([`~ ${SUBJECT} | ${RUNS}`]);
  });

  it('has the same effect in `kvorum diff`', () => {
    const [live, wanted] = [10, 20].map((weight) => ({
      apiVersion: 'deckhouse.io/v1alpha1',
      kind: 'NodeGroupConfiguration',
      metadata: { name: 'tune.sh' },
      spec: { weight },
    }));
    expect(driftedFields('NodeGroupConfiguration/tune.sh', wanted!, live!, wanted!)).toMatchObject([
      { after: 20, effect: 'runs on nodes' },
    ]);
  });

  it('is an ordinary change', () => {
    const lock = adopted(onHosts(), folder());
    kvorum('accept', '--ordinary', '--lock', lock, '--output', changed(script(), lock).app.kvorumOutdir);
    expect(changed(script(), lock).code).toBe(0);
  });
});

it('another audit policy restarts the API servers', () => {
  const audited = (resource: string): Program =>
    onHosts({
      cluster: {
        audit: AuditPolicy.fromYaml(
          `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: None\n  resources: [{group: '', resources: [${resource}]}]\n- level: Metadata\n`,
        ),
      },
    });
  expect(rows(audited('events'), audited('endpoints'))).toEqual([
    expect.stringMatching(/^~ Secret kube-system\/audit-policy .*restarts the control plane.*only the API server/),
    expect.stringMatching(/- rules\[0\].*events/),
    expect.stringMatching(/\+ rules\[0\].*endpoints/),
  ]);
});

it('a scheduler webhook restarts the scheduler, even if it is hand-written', () => {
  const kind = 'KubeSchedulerWebhookConfiguration';
  const webhook = beside(
    (cluster) =>
      new ApiObject(cluster, 'hook', { apiVersion: 'deckhouse.io/v1alpha1', kind, metadata: { name: 'hook' } }),
  );
  expect(rows(onHosts(), webhook)).toEqual([
    expect.stringMatching(/^\+ .*restarts the control plane.*only the scheduler/),
  ]);
});

describe('a static worker in another group', () => {
  const [first, second] = workersOf(2);
  const inGroup = (group: string): Program => {
    const worker = { ...second!, group };
    return onHosts({ workers: [first!, worker] });
  };

  it('is refused, with instructions', () => {
    const { code, text } = changed(inGroup('front'), adopted(inGroup('worker'), folder()));
    expect(code).toBe(1);
    expect(text).toMatch(/KV8511 .*StaticInstance worker-1 group worker -> front/);
    expect(text).toContain('run remove-nodes, and then add it to the other group');
  });

  it('is accepted once it has left', () => {
    const lock = adopted(inGroup('worker'), folder());
    const { app } = changed(onHosts(), lock);
    kvorum('accept', '--by-hand', 'a test', '--lock', lock, '--output', app.kvorumOutdir);
    expect(changed(inGroup('front'), lock).code).toBe(2);
  });

  /** A record in which the group `worker` has other `staticInstances`. */
  const selecting = (record: ClusterRecord, staticInstances: object): ClusterRecord => ({
    ...record,
    held: {
      ...record.held,
      'remove-nodes': { ...record.held['remove-nodes'], 'NodeGroup/worker': { spec: { staticInstances } } },
    },
  });
  const expression = (operator: string, values?: readonly string[]): object => ({
    matchExpressions: [{ key: 'node-group', operator, values }],
  });

  it.each<readonly [string, number, object, readonly string[]]>([
    ['has a spare machine', 1, { matchLabels: { 'node-group': 'worker' } }, ['unknown']],
    ['selects by In', 2, expression('In', ['worker']), ['refused']],
    ['selects by NotIn', 2, expression('NotIn', ['front']), ['refused']],
    ['still selects it', 2, expression('Exists'), []],
    ['never selected it', 2, expression('DoesNotExist'), []],
  ])('whose group %s', (_, count, labelSelector, effects) => {
    const [before, after] = ['worker', 'front'].map((group) =>
      selecting(recordOf(inGroup(group)), { count, labelSelector }),
    );
    const moves = compareClusters(before!, after!).filter(({ property }) => property === 'group');
    expect(moves.map(({ effect }) => effect)).toEqual(effects);
  });
});

it('a value is unchanged if the lock has it in fields and the program in contents', () => {
  const object = 'YandexInstanceClass/worker';
  const base = { platform: 'Deckhouse', masters: 3, hosts: {}, held: {} };
  const before: ClusterRecord = {
    ...base,
    objects: { [object]: '000000000000' },
    fields: { [`${object} spec.a`]: { value: 1, change: 'replaces nodes' } },
    contents: { [object]: { 'spec.b': 1 } },
  };
  const after = {
    ...base,
    objects: { [object]: '111111111111' },
    fields: {},
    contents: { [object]: { 'spec.a': 1, 'spec.b': 2 } },
    tracked: { YandexInstanceClass: [] },
  };
  expect(rowsBetween(before, after)).toEqual(['~ YandexInstanceClass worker | b | 1 -> 2']);
});
