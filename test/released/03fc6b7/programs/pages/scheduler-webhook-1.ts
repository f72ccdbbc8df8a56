import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, KubeSchedulerWebhookConfiguration } from 'kvorum/deckhouse';

const ca = `-----BEGIN CERTIFICATE-----
MIIBMDCB46ADAgECAhRkyoc48tYYBI1Sod4RReJ2gk9aNDAFBgMrZXAwDTELMAkG
A1UEAwwCY2EwIBcNMjYxMTIyMTIzMjQzWhgPMjEyNjEwMjkxMjMyNDNaMA0xCzAJ
BgNVBAMMAmNhMCowBQYDK2VwAyEA2AmFWVy/N71lrV3oKfNM6sQngeZCqBQFbBXi
nry31nOjUzBRMB0GA1UdDgQWBBR9xQX09c3YeG+CVHWmb1m7gGVw3DAfBgNVHSME
GDAWgBR9xQX09c3YeG+CVHWmb1m7gGVw3DAPBgNVHRMBAf8EBTADAQH/MAUGAytl
cANBAOOJpT+UZQg1l7MlOOvdUpq/vS+mGhhsVkoKSo91nyqTqYcyDuhuWAo7C0F0
yDDFbQqa9jQjjGbGUgc0r5iNZQg=
-----END CERTIFICATE-----
`;
const app = new ClusterApp();
const chart = new Chart(app, 'scheduler');
DeckhouseRelease.V1_76.setFor(chart);
new KubeSchedulerWebhookConfiguration(chart, 'near-storage', {
  metadata: { name: 'near-storage' },
  webhooks: [
    {
      weight: 5,
      failurePolicy: 'Ignore',
      timeoutSeconds: 5,
      clientConfig: {
        service: { name: 'near-storage', namespace: 'scheduling', port: 8443, path: '/scheduler' },
        caBundle: Buffer.from(ca).toString('base64'),
      },
    },
  ],
});
app.synth();
