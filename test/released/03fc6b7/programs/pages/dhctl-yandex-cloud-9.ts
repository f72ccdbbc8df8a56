import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, YandexInstanceClass } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'workers');
new YandexInstanceClass(chart, 'class', {
  metadata: { name: 'worker' },
  release: DeckhouseRelease.V1_76,
  spec: { cores: 4, memory: 8000 },
});
app.synth();
