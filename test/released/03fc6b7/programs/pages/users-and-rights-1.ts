import { Chart } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';
import { ClusterAuthorizationRule, DeckhouseRelease, Group, NodeUser, User } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'people');
DeckhouseRelease.V1_76.setFor(chart);
new User(chart, 'oncall', {
  metadata: { name: 'oncall' },
  spec: { email: 'oncall@example.com', password: SecretValue.fromEnv('ONCALL_PASSWORD_HASH') },
});
new Group(chart, 'admins', {
  metadata: { name: 'admins' },
  spec: { name: 'admins', members: [{ kind: 'User', name: 'oncall' }] },
});
new ClusterAuthorizationRule(chart, 'admins-may-do-all', {
  metadata: { name: 'admins' },
  spec: { subjects: [{ kind: 'Group', name: 'admins' }], accessLevel: 'SuperAdmin', portForwarding: true },
});
new NodeUser(chart, 'oncall-on-nodes', {
  metadata: { name: 'oncall' },
  spec: {
    uid: 1100,
    sshPublicKeys: ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt oncall'],
    isSudoer: true,
  },
});
app.synth();
