import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import {
  ClusterNetwork,
  ClusterSecrets,
  ContainerRuntime,
  Kubeadm,
  KubernetesPrograms,
  KubernetesVersion,
} from 'kvorum/kubeadm';
import { MachineOs, TimeSync } from 'kvorum/machine';

const app = ClusterApp.forTesting(); // placeholders in place of secrets
new MultiMasterCluster(app, 'lab', {
  replicas: 3,
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'bootstrap',
    secrets: ClusterSecrets.fromDirectory('~/.kvorum/lab'),
    programs: KubernetesPrograms.inImage(),
    runtime: ContainerRuntime.crio(),
    network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.altContainer(),
    parts: [new TimeSync({ servers: ['ntp.example.org'] })],
    masters: [
      { name: 'master01', address: '10.150.0.161' },
      { name: 'master02', address: '10.150.0.162' },
      { name: 'master03', address: '10.150.0.163' },
    ],
    workers: [{ name: 'worker01', address: '10.150.0.171' }],
  }),
  endpoint: new NodeLocalEndpoint({
    name: 'api.lab.internal',
    port: 8443,
    ca: Kubeadm.CA_FILE,
    programs: BalancerPrograms.inImage(),
  }),
});
app.synth();
