import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }),
  infrastructure: new ExistingHosts({
    masters: ['10.0.0.10', '10.0.0.11', '10.0.0.12'].map((address, i) => ({ name: `master-${i}`, address })),
  }),
  audit: AuditPolicy.recommended(),
  etcd: { backup: { schedule: '0 */6 * * *', hostPath: '/srv/etcd-backup' } },
});
app.synth();
