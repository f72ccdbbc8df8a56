import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { CloudEphemeralNodeGroup, DeckhouseRelease, YandexInstanceClass } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'workers');
DeckhouseRelease.V1_76.setFor(chart);
const worker = new YandexInstanceClass(chart, 'class', {
  metadata: { name: 'worker' },
  spec: { cores: 4, memory: 8192, diskType: 'network-ssd', diskSizeGB: 60 },
});
new CloudEphemeralNodeGroup(chart, 'worker', { instanceClass: worker, minPerZone: 1, maxPerZone: 3 });
app.synth();
