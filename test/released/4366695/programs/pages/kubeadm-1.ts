import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.34.3'),
    secrets: ClusterSecrets.fromDirectory('secrets'),
    programs: KubernetesPrograms.release(),
    runtime: ContainerRuntime.containerdPackage(),
    network: ClusterNetwork.flannel(),
    kubelet: { systemReserved: { cpu: '500m', memory: '1Gi' } },
    extraArgs: { scheduler: { 'bind-address': '0.0.0.0' } },
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.debian({ release: '13' }),
    masters: [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` })),
  }),
  endpoint: new NodeLocalEndpoint({ name: 'api.prod.internal', port: 8443, ca: Kubeadm.CA_FILE, programs: BalancerPrograms.packages() }),
});
app.synth();
