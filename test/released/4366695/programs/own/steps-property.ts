// Subclasses that redeclare and assign the property `steps`.
import { ClusterApp, MultiMasterCluster } from 'kvorum';

type Steps = MultiMasterCluster['steps'];
const own: Steps = [{ id: 'announce', title: 'Announce the cluster', where: 'workstation' }];

class Replaced extends MultiMasterCluster {
  public override readonly steps: Steps = own;
}

class Extended extends MultiMasterCluster {
  declare public steps: Steps;

  public announce(): this {
    this.steps = [...this.steps, ...own];
    return this;
  }
}

const app = new ClusterApp();
const clusters = [new Replaced(app, 'a', { replicas: 3 }), new Extended(app, 'b', { replicas: 3 }).announce()];
console.log(clusters.map(({ steps }) => steps.map(({ id }) => id)));
