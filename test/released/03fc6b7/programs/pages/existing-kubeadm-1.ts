import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  audit: AuditPolicy.recommended(),
  distribution: new ExistingKubeadm({
    kubernetesVersion: KubernetesVersion.of('1.34.4'),
    controlPlaneEndpoint: 'api.example.org:6443',
    networking: { podSubnet: '10.244.0.0/16' },
    scheduler: { extraArgs: { 'bind-address': '0.0.0.0' } },
  }),
  infrastructure: new ExistingHosts({
    masters: [1, 2, 3].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` })),
  }),
});
app.synth();
