// The runbooks that a synth writes only for a change.
import { mkdirSync, writeFileSync } from 'node:fs';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation, Plan } from 'kvorum/operations';

const masters = [1, 2, 3].map((i) => ({ name: `master-${i}`, address: `10.0.0.${i}` }));
const servers = [1, 2, 3, 4].map((i) => `https://10.0.1.${i}:2379`);
const common = { name: 'prod', etcd: EtcdVersion.V3_6, masters, workers: [{ name: 'worker-1', address: '10.0.0.21' }] };
const props = { ...common, kubernetes: '1.34', endpoint: 'api.example.org:8443' };
const kubeadm = ClusterShape.kubeadm(props);
const deckhouse = ClusterShape.deckhouse({ ...common, release: '1.76' });
const etcd = ClusterShape.externalEtcd({ name: 'prod-etcd', etcd: EtcdVersion.V3_5, members: masters });

const plans = [
  Operation.scaleMasters({ to: masters.slice(0, 1) }).plan(kubeadm),
  Operation.moveHosts({ to: [{ name: 'master-2', address: '10.0.9.2' }] }).plan(kubeadm),
  Operation.removeNodes({ nodes: ['worker-1'] }).plan(kubeadm),
  Operation.upgradeKubernetes({ to: '1.35.1', programs: '/opt/bin' }).plan(kubeadm),
  Operation.reconfigureControlPlane({ configuration: 'kubernetesVersion: v1.34.4\n' }).plan(kubeadm),
  Operation.rotateEncryptionKey({ to: 2 }).plan(kubeadm),
  Operation.changeEtcdServers({ to: servers.slice(1) }).plan(ClusterShape.kubeadm({ ...props, externalEtcd: servers.slice(0, 3) })),
  Operation.upgradeEtcd({ to: EtcdVersion.V3_6, programs: '/opt/bin' }).plan(etcd),
  Operation.upgradeDeckhouse({ to: '1.77', oldestKubernetes: '1.32' }).plan(deckhouse),
  Operation.addNodes({ groups: { edge: [{ name: 'edge-1', address: '10.0.7.1' }] } }).plan(deckhouse),
];
mkdirSync('prod/runbooks', { recursive: true });
for (const plan of plans) {
  if (Plan.isRefusal(plan)) throw new Error(plan.reason);
  writeFileSync(`prod/runbooks/${plan.operation}.sh`, plan.script());
}
