import { join } from 'node:path';

import { Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import { MultiMasterCluster } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import type { DeckhouseProps, StaticNodeGroupProps } from 'kvorum/deckhouse';
import {
  ControlPlaneManager,
  Deckhouse,
  DeckhouseRelease,
  ExistingObjects,
  ModuleConfig,
  NodeGroupConfiguration,
  StaticInstance,
  StaticNodeGroup,
} from 'kvorum/deckhouse';

import { freshFolder } from '../../support/folders';
import type { Program } from '../changed-programs';
import { accept, errorsOf, rowsOf } from './programs';

// Between any two states of some constructs, the plan has the rows that it has with the same constructs in a cluster.

interface State {
  readonly release?: DeckhouseRelease;
  readonly group?: StaticNodeGroupProps | false;
  readonly instances?: number;
  readonly retention?: number;
  readonly script?: string;
  readonly manager?: DeckhouseProps['controlPlaneManager'];
  readonly audit?: AuditPolicy;
}

const policy = (user: string): AuditPolicy =>
  AuditPolicy.fromYaml(
    `apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules: [{level: None, users: [${user}]}, {level: Metadata}]`,
  );

const STATES: Readonly<Record<string, State>> = {
  usual: {},
  'fewer nodes': { group: { count: 2 } },
  'more nodes': { group: { count: 4 } },
  'no group': { group: false },
  'another selector': { group: { labelSelector: { matchLabels: { pool: 'a' } } } },
  'labels and a kubelet setting': { group: { labels: { tier: 'web' }, kubelet: { maxPods: 90 } } },
  instances: { instances: 3 },
  'instances, and fewer nodes': { instances: 3, group: { count: 2 } },
  module: { retention: 5 },
  'module and script': { retention: 9, script: 'sysctl -w vm.swappiness=1' },
  'a newer release': { release: DeckhouseRelease.V1_77 },
  'API server': { manager: { apiserver: { certSANs: ['api.example.com'] } } },
  audit: { audit: policy('alice') },
};

function addObjects(scope: Construct, state: State): void {
  const { release = DeckhouseRelease.V1_76, group = {}, instances = 0, retention, script } = state;
  if (group !== false) new StaticNodeGroup(scope, 'worker', { release, count: 3, ...group });
  ExistingObjects.of(scope).addSshCredentials('ssh');
  for (let i = 0; i < instances; i++) {
    new StaticInstance(scope, `worker-${i}`, {
      release,
      metadata: { name: `worker-${i}`, labels: { 'node-group': 'worker' } },
      spec: { address: `10.0.0.2${i}`, credentialsRef: { kind: 'SSHCredentials', name: 'ssh' } },
    });
  }
  if (retention !== undefined) {
    const spec = { version: 2, settings: { retentionDays: retention } };
    new ModuleConfig(scope, 'prometheus', { release, metadata: { name: 'prometheus' }, spec });
  }
  if (script !== undefined) {
    const spec = { content: script, bundles: ['*'], nodeGroups: ['*'], weight: 100 };
    new NodeGroupConfiguration(scope, 'script', { release, metadata: { name: 'sysctl.sh' }, spec });
  }
}

const alone =
  (state: State): Program =>
  (app) => {
    const { release = DeckhouseRelease.V1_76, manager, audit = policy('bob') } = state;
    addObjects(new Chart(app, 'nodes'), state);
    new ControlPlaneManager(new Chart(app, 'modules'), 'manager', { release, settings: manager, audit });
  };

const inCluster =
  (state: State): Program =>
  (app) => {
    const { release = DeckhouseRelease.V1_76, manager, audit = policy('bob') } = state;
    const distribution = new Deckhouse({ release, controlPlaneManager: manager });
    addObjects(new MultiMasterCluster(app, 'prod', { replicas: 3, distribution, audit, runbooks: false }), state);
  };

const folder = freshFolder();

test.each(Object.entries(STATES))('from the state "%s"', (_, from) => {
  const [single, whole] = ['single', 'whole'].map((name) => join(folder(), `${name}.lock.json`)) as [string, string];
  accept(alone(from), single, '--adopt');
  accept(inCluster(from), whole, '--adopt');
  for (const [name, to] of Object.entries(STATES)) {
    const rows = rowsOf(alone(to), single, folder()).constructs!;
    expect([name, rows]).toEqual([name, rowsOf(inCluster(to), whole, folder()).prod]);
    expect(rows.length === 0).toBe(to === from);

    const count = ({ group = {} }: State): number | undefined => (group === false ? undefined : (group.count ?? 3));
    const isGuarded = count(to)! < count(from)! || to.release !== from.release;
    const isRefused = rows.some(({ effect }) => effect === 'refused');
    expect([name, errorsOf(alone(to), single)]).toEqual([name, isRefused ? ['KV8511'] : isGuarded ? ['KV8518'] : []]);
  }
});
