// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, YandexInstanceClass } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'workers');
new YandexInstanceClass(chart, 'class', {
  metadata: { name: 'Worker_1' },
  release: DeckhouseRelease.V1_76,
  // @ts-expect-error a fraction of 10 percent is not sold, and memory is a number
  spec: { cores: 4, memory: '8Gi', coreFraction: 10 },
});
