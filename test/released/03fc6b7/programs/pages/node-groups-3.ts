// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, NodeGroup } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
new NodeGroup(chart, 'worker', {
  metadata: { name: 'worker' },
  spec: {
    nodeType: 'Static',
    disruptions: { approvalMode: 'RollingUpdate' },
    cloudInstances: { classReference: { kind: 'YandexInstanceClass', name: 'worker' }, minPerZone: 2, maxPerZone: 1 },
  },
});
