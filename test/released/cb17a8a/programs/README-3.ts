import type { Chart } from 'cdk8s';
import { DeckhouseRelease, NodeGroup } from 'kvorum/deckhouse';

declare const chart: Chart;
new NodeGroup(chart, 'worker', {
  release: DeckhouseRelease.V1_76,
  metadata: { name: 'worker' },
  spec: { nodeType: 'Static' },
});
