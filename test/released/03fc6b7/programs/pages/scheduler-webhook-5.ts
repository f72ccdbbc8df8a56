// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, KubeSchedulerWebhookConfiguration } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'scheduler');
new KubeSchedulerWebhookConfiguration(chart, 'near-storage', {
  metadata: { name: 'near-storage' },
  release: DeckhouseRelease.V1_76,
  webhooks: [
    {
      weight: 5,
      failurePolicy: 'Ignore',
      clientConfig: {
        service: { name: 'near-storage', namespace: 'scheduling', port: 8443, path: '/scheduler' },
        caBundle: Buffer.from('certificate').toString('base64'),
      },
    },
  ],
});
app.synth();
