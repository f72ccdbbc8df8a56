import { App, Chart } from 'cdk8s';
import { DeckhouseRelease, NodeGroup } from 'kvorum/deckhouse';

const app = new App();
new NodeGroup(new Chart(app, 'platform'), 'worker', {
  release: DeckhouseRelease.V1_76,
  metadata: { name: 'worker' },
  spec: { nodeType: 'Static', kubelet: { maxPods: 100 } },
});
app.synth();
