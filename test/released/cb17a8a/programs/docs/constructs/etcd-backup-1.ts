import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { EtcdBackup, EtcdVersion, ResticRepository } from 'kvorum/etcd';

const app = new ClusterApp();
const chart = new Chart(app, 'etcd', { namespace: 'kube-system' });
new EtcdBackup(chart, 'etcd-backup', {
  version: EtcdVersion.V3_6,
  image: 'registry.k8s.io/etcd:3.6.6-0',
  toolImage: 'docker.io/curlimages/curl:8.14.1',
  hostPath: '/var/backups/etcd',
  offCluster: new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' }),
  drill: {},
});
app.synth();
