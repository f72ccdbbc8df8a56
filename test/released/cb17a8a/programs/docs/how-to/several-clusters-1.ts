import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const isPreview = process.argv.includes('--preview');
for (const [name, address] of [['prod', '10.0.0.10'] as const, ['test', '10.1.0.10'] as const]) {
  const folder = `${isPreview ? 'preview' : 'out'}/${name}`;
  const props = { outdir: `${folder}/dist`, kvorumOutdir: `${folder}/kvorum.out`, lock: `${name}.lock.json` };
  const app = isPreview ? ClusterApp.forTesting(props) : new ClusterApp(props);
  new MultiMasterCluster(app, name, {
    replicas: 1,
    distribution: new Deckhouse({
      release: DeckhouseRelease.V1_76,
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      deckhouse: { releaseChannel: 'Stable' },
      masters: { schedulable: true },
    }),
    infrastructure: new ExistingHosts({ masters: [{ name: `${name}-master`, address }] }),
  });
  app.synth();
}
