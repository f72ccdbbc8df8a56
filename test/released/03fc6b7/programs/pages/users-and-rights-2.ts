// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, User } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'people');
new User(chart, 'oncall', {
  metadata: { name: 'oncall' },
  release: DeckhouseRelease.V1_76,
  spec: { email: 'oncall@example.com', password: 'hunter2' },
});
