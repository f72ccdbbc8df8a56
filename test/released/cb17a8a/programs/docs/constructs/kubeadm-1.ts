import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.34.3'),
    secrets: ClusterSecrets.fromDirectory('secrets'),
    network: ClusterNetwork.flannel(),
    drainWatches: true,
    kubelet: { systemReserved: { cpu: '500m', memory: '1Gi' } },
    extraArgs: { scheduler: { 'bind-address': '0.0.0.0' } },
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.debian({ release: '13' }),
    masters: [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` })),
  }),
  endpoint: new NodeLocalEndpoint({ port: 7445 }),
});
app.synth();
