import { ClusterApp, Drift } from 'kvorum';

const app = new ClusterApp();
Drift.of(app).acknowledge({
  object: 'NodeGroup/worker',
  field: 'spec.cloudInstances.minPerZone',
  reason: 'raised by hand for the sale',
});
app.synth();
