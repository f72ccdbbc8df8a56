// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';

for (const id of ['shop', 'tools']) {
  const app = new ClusterApp();
  new Chart(app, id);
  app.synth();
}
