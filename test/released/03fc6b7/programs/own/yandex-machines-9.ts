import { App, LocalBackend, TerraformStack } from 'cdktf';
import { TerraformExpression, VpcNetwork, VpcSubnet, YandexProvider } from 'kvorum/yandex';

const app = new App();
const stack = new TerraformStack(app, 'lab');
new LocalBackend(stack, { path: '../../../terraform.lab.tfstate' });
new YandexProvider(stack, 'yandex');
const network = new VpcNetwork(stack, 'network', { name: 'lab', description: 'costs ${HOME}' });
new VpcSubnet(stack, 'subnet', {
  networkId: network.id,
  name: `lab-${TerraformExpression.of('terraform.workspace')}`,
  zone: 'ru-central1-a',
  v4CidrBlocks: ['10.0.0.0/24'],
});
app.synth();
