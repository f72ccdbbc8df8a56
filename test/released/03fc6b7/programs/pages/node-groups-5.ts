// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { CloudEphemeralNodeGroup, DeckhouseRelease, GlobalSettings } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
new GlobalSettings(chart, 'global', { collectTaintKeys: false });
new CloudEphemeralNodeGroup(chart, 'web', {
  instanceClass: { kind: 'YandexInstanceClass', name: 'web' },
  minPerZone: 1,
  maxPerZone: 5,
  taints: [{ key: 'example.com/web', effect: 'NoSchedule' }],
});
app.synth();
