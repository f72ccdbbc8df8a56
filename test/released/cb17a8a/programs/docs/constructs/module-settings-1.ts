import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { ControlPlaneManager, DeckhouseRelease, ModuleConfig } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'modules');
DeckhouseRelease.V1_76.setFor(chart);
new ControlPlaneManager(chart, 'control-plane', { settings: { apiserver: { certSANs: ['api.example.com'] } } });
new ModuleConfig(chart, 'prometheus', {
  metadata: { name: 'prometheus' },
  spec: { enabled: true, version: 2, settings: { retentionDays: 15 } },
});
app.synth();
