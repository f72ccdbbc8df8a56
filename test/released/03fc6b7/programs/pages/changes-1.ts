import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp({ lock: 'kvorum.lock.json' });
const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.flannel() });
const infrastructure = new ExistingHosts({ masters: [{ name: 'master-0', address: '10.0.0.10', bootstrapped: true }] });
new MultiMasterCluster(app, 'prod', { replicas: 1, distribution, infrastructure, moved: { production: 'prod' } });
app.synth();
