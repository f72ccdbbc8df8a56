import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseArchiveCopy } from 'kvorum/deckhouse';
import { ResticRepository } from 'kvorum/etcd';

const app = new ClusterApp();
const chart = new Chart(app, 'etcd', { namespace: 'kube-system' });
new DeckhouseArchiveCopy(chart, 'etcd-archive', {
  toolImage: 'docker.io/library/busybox:1.37.0',
  // The setting etcd.backup.hostPath, outside of etcd's data directory.
  hostPath: '/var/backups/etcd',
  offCluster: new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' }),
});
app.synth();
