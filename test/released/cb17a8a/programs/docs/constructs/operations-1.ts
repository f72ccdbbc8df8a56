import { writeFileSync } from 'node:fs';
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation, Plan } from 'kvorum/operations';

const shape = ClusterShape.kubeadm({
  name: 'prod',
  kubernetes: '1.34',
  etcd: EtcdVersion.V3_6,
  endpoint: 'api.example.org:8443',
  masters: [{ name: 'master-0', address: '10.0.0.10' }],
});
const to = ['master-0', { name: 'master-1', address: '10.0.0.11' }, { name: 'master-2', address: '10.0.0.12' }];
const plan = Operation.scaleMasters({ to }).plan(shape);
if (Plan.isRefusal(plan)) throw new Error(plan.reason);
writeFileSync('scale-masters.sh', plan.script());
