// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, InitConfiguration } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'prod');
new InitConfiguration(chart, 'init', {
  release: DeckhouseRelease.V1_76,
  deckhouse: { releaseChannel: 'Stable' },
});
