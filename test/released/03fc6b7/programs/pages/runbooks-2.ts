import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

const members = [{ name: 'etcd-1', address: '10.0.0.11' }];
const shape = ClusterShape.externalEtcd({ etcd: EtcdVersion.V3_5, members });
console.log(Operation.upgradeEtcd({ to: EtcdVersion.V3_6, programs: '/opt/bin' }).plan(shape));
console.log(Operation.upgradeKubernetes({ to: '1.35.1' }).plan(shape)); // KV8110: this is not a cluster of kubeadm
