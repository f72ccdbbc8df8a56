// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, IngressNginxController } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'first-day');
new IngressNginxController(chart, 'ingress', {
  metadata: { name: 'nginx' },
  release: DeckhouseRelease.V1_76,
  spec: { inlet: 'HostPort', hostPort: {} },
});
