// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, KubeSchedulerWebhookConfiguration } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'scheduler');
new KubeSchedulerWebhookConfiguration(chart, 'near-storage', {
  metadata: { name: 'near-storage' },
  release: DeckhouseRelease.V1_74,
  webhooks: [
    {
      weight: 5,
      preemptVerb: 'preempt',
      clientConfig: {
        service: { name: 'near-storage', namespace: 'scheduling', port: 84430, path: 'scheduler' },
        caBundle: 'Y2VydGlmaWNhdGU=',
      },
    },
  ],
});
