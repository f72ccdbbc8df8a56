// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { ControlPlaneManager, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'modules');
new ControlPlaneManager(chart, 'control-plane', {
  release: DeckhouseRelease.V1_76,
  settings: { nodeMonitorGracePeriodSeconds: 2, apiserver: { certSANs: ['10.0.0.300'] } },
});
app.synth();
