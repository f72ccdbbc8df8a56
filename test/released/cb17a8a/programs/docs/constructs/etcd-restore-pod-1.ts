import { App, Chart } from 'cdk8s';
import { EtcdRestorePod, EtcdVersion } from 'kvorum/etcd';

const app = new App();
new EtcdRestorePod(new Chart(app, 'recovery', { namespace: 'recovery' }), 'snapshot', {
  version: EtcdVersion.V3_6,
  image: 'registry.k8s.io/etcd:3.6.6-0',
  nodeName: 'master-0',
  snapshotPath: '/var/backups/etcd/etcd-20260801T060000Z/snapshot.db',
});
app.synth();
