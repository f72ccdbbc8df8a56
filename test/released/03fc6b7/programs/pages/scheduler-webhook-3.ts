import { ClusterApp } from 'kvorum';
import { KubeSchedulerConfiguration } from 'kvorum/kubeadm';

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
const configuration = new KubeSchedulerConfiguration({
  extenders: [
    { service: { name: 'near-storage', namespace: 'scheduling' }, ca, url: 'https://10.96.0.50/scheduler' },
  ],
});
configuration.writeTo(app, 'scheduler', 'lab/scheduler-configuration.yaml');
app.synth();
