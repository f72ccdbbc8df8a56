// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, NodeGroupConfiguration } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'nodes');
new NodeGroupConfiguration(chart, 'step', {
  metadata: { name: 'step.sh' },
  release: DeckhouseRelease.V1_76,
  spec: { nodeGroups: ['*'], bundles: ['centos-7'], content: '#!/bin/bash\ntrue\n' },
});
