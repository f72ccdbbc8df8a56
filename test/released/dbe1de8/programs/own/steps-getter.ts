// A subclass that overrides the getter `steps`.
import { ClusterApp, MultiMasterCluster } from 'kvorum';

class Announced extends MultiMasterCluster {
  public override get steps(): MultiMasterCluster['steps'] {
    return [...super.steps, { id: 'announce', title: 'Announce the cluster', where: 'workstation' }];
  }
}

console.log(new Announced(new ClusterApp(), 'prod', { replicas: 3 }).steps.map(({ id }) => id));
