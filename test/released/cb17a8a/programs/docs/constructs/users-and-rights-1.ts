import { Chart } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';
import { ClusterAuthorizationRule, DeckhouseRelease, User } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'people');
DeckhouseRelease.V1_76.setFor(chart);
new User(chart, 'oncall', {
  metadata: { name: 'oncall' },
  spec: { email: 'oncall@example.com', password: SecretValue.fromEnv('PASSWORD_HASH') },
});
new ClusterAuthorizationRule(chart, 'admins', {
  metadata: { name: 'admins' },
  spec: { subjects: [{ kind: 'User', name: 'oncall@example.com' }], accessLevel: 'SuperAdmin' },
});
app.synth();
