import { App, Chart } from 'cdk8s';
import { EtcdRestorePod, EtcdVersion, ResticRepository } from 'kvorum/etcd';

const app = new App();
const chart = new Chart(app, 'recovery', { namespace: 'recovery' });
new EtcdRestorePod(chart, 'snapshot', {
  version: EtcdVersion.V3_6,
  image: 'registry.k8s.io/etcd:3.6.6-0',
  toolImage: 'docker.io/library/busybox:1.37.0',
  offCluster: new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' }),
  backupName: 'etcd-backup',
});
app.synth();
