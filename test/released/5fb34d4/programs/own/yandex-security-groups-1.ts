import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { SecurityGroups, SecurityRuleTarget, YandexProvider } from 'kvorum/yandex';

const app = new ClusterApp();
const stack = new TerraformStack(app, 'lab-network');
new YandexProvider(stack, 'yandex');
const groups = new SecurityGroups(stack, 'security-groups', {
  cluster: 'lab',
  networkId: 'enpbc5l8k4h1v5e9q6r2',
  apiClients: ['10.0.0.0/8'],
});
groups.workers.allow({
  name: 'web',
  from: SecurityRuleTarget.networks('0.0.0.0/0'),
  protocol: 'TCP',
  ports: 443,
});
app.synth();
