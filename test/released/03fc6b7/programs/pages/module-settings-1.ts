import { Chart } from 'cdk8s';
import { ClusterApp, Findings } from 'kvorum';
import { ControlPlaneManager, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
Findings.of(app).acknowledge('KV1504', 'each chart is for a cluster of its own');
const settings = {
  apiserver: { publishAPI: { loadBalancer: { enabled: true, port: 443, sourceRanges: ['10.0.0.0/8'] } } },
};
for (const release of [DeckhouseRelease.V1_68, DeckhouseRelease.V1_77]) {
  const chart = new Chart(app, `on-${release.version.replace('.', '-')}`);
  new ControlPlaneManager(chart, 'control-plane', { release, settings });
}
app.synth();
