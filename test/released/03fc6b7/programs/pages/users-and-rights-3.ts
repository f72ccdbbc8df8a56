import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, IngressNginxController, LocalPathProvisioner } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'first-day');
DeckhouseRelease.V1_76.setFor(chart);
new IngressNginxController(chart, 'ingress', {
  metadata: { name: 'nginx' },
  spec: {
    inlet: 'HostPort',
    hostPort: { httpPort: 80, httpsPort: 443 },
    nodeSelector: { 'node.deckhouse.io/group': 'frontend' },
  },
});
new LocalPathProvisioner(chart, 'volumes', {
  metadata: { name: 'local' },
  spec: { path: '/opt/local-path-provisioner', nodeGroups: ['worker'] },
});
app.synth();
