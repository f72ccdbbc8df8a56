import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdVersion } from 'kvorum/etcd';
import type { ShapeHost } from 'kvorum/operations';
import { ClusterShape, Operation, Plan } from 'kvorum/operations';

import { growth } from '../support/work';

const hosts = (prefix: string, count: number): ShapeHost[] =>
  Array.from({ length: count }, (_, i) => ({
    name: `${prefix}${i}`,
    address: `10.${prefix.charCodeAt(0)}.${i >> 8}.${i & 255}`,
  }));

test.each<[string, (worker: string) => string]>([
  ['workers', () => 'worker'],
  ['groups with a worker each', (worker) => `of-${worker}`],
])('the work for a cluster grows linearly with the number of %s', (_, groupOf) => {
  const synth = (size: number): void => {
    const workers = hosts('w', size).map((host) => ({ ...host, group: groupOf(host.name) }));
    const app = ClusterApp.forTesting();
    new MultiMasterCluster(app, 'prod', {
      replicas: 3,
      distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium() }),
      infrastructure: new ExistingHosts({
        masters: hosts('m', 3),
        workers,
        groups: Object.fromEntries(workers.map(({ group }) => [group, {}])),
        ssh: { user: 'ops', privateKey: SecretValue.fromEnv('SSH_KEY') },
      }),
    });
    expect(app.render().some(({ path }) => path.endsWith('runbooks/remove-nodes.sh'))).toBe(true);
  };
  expect(growth(synth)).toBeLessThan(11);
});

test('the work for an upgrade grows linearly with the number of workers', () => {
  const upgrade = (size: number): void => {
    const shape = ClusterShape.kubeadm({
      ...{ kubernetes: '1.34', etcd: EtcdVersion.V3_6, endpoint: 'api.example.org:6443' },
      ...{ masters: hosts('m', 3), workers: hosts('w', size) },
    });
    const plan = Operation.upgradeKubernetes({ to: '1.35.1' }).plan(shape);
    if (Plan.isRefusal(plan)) throw new Error(plan.reason);
    plan.script();
    plan.markdown();
  };
  expect(growth(upgrade)).toBeLessThan(11);
});
