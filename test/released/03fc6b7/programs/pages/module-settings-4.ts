// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { ControlPlaneManager, DeckhouseRelease } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'modules');
new ControlPlaneManager(chart, 'control-plane', {
  release: DeckhouseRelease.V1_76,
  settings: {
    // @ts-expect-error certSANs is what is meant
    apiserver: { certSans: ['api.example.com'] },
    etcd: { maxDbSize: 1024 },
    resourcesRequests: { cpu: '500m' },
  },
});
