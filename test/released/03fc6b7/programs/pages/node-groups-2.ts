import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { CloudEphemeralNodeGroup, DeckhouseRelease, ExistingObjects, MasterNodeGroup, NodeGroup } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
ExistingObjects.of(chart).addInstanceClass('OpenStackInstanceClass', 'web');

new MasterNodeGroup(chart, 'master', { nodeType: 'CloudPermanent' });
new CloudEphemeralNodeGroup(chart, 'web', {
  instanceClass: { kind: 'OpenStackInstanceClass', name: 'web' },
  minPerZone: 1,
  maxPerZone: 5,
});
new NodeGroup(chart, 'edge', {
  metadata: { name: 'edge' },
  spec: { nodeType: 'CloudStatic', disruptions: { approvalMode: 'Manual' } },
});
app.synth();
