// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, YandexInstanceClass } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'workers');
new YandexInstanceClass(chart, 'class', {
  metadata: { name: 'worker' },
  release: DeckhouseRelease.V1_76,
  spec: { cores: 4, memory: 8192, diskType: 'network-ssd-nonreplicated', diskSizeGB: 100 },
});
