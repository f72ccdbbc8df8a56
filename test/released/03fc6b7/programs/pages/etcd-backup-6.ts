// fails
import { App, Chart } from 'cdk8s';
import { EtcdRestorePod, EtcdVersion } from 'kvorum/etcd';

const chart = new Chart(new App(), 'recovery');
new EtcdRestorePod(chart, 'snapshot', {
  version: EtcdVersion.V3_6,
  image: 'registry.k8s.io/etcd:3.5.24-0',
  restoreImage: 'registry.example.com/etcd-tools:latest',
  nodeName: 'master-0',
  snapshotPath: '/var/backups/snapshot.db',
});
