// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, DhctlConfiguration } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'prod');
DeckhouseRelease.V1_76.setFor(chart);
new DhctlConfiguration(chart, 'dhctl', {
  cluster: {
    clusterType: 'Cloud',
    cloud: { provider: 'Yandex', prefix: 'prod' },
    podSubnetCIDR: '10.111.0.0/16',
    serviceSubnetCIDR: '10.222.0.0/16',
    kubernetesVersion: 'Automatic',
  },
});
app.synth();
