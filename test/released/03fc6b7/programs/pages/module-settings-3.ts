import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, ModuleConfig } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'modules');
new ModuleConfig(chart, 'prometheus', {
  metadata: { name: 'prometheus' },
  release: DeckhouseRelease.V1_76,
  spec: { enabled: true, version: 2, settings: { retentionDays: 15 } },
});
app.synth();
