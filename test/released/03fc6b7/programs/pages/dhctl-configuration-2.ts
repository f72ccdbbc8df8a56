// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, DhctlConfiguration } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'prod');
DeckhouseRelease.V1_76.setFor(chart);
new DhctlConfiguration(chart, 'dhctl', {
  cluster: {
    clusterType: 'Static',
    podSubnetCIDR: '10.111.0.0/16',
    serviceSubnetCIDR: '10.222.0.0/16',
    kubernetesVersion: '1.29',
  },
  init: { deckhouse: { imagesRepo: 'https://registry.example.com/deckhouse/ee' } },
});
