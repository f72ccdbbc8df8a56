import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { ApiLoadBalancer, YandexNetwork, YandexProvider } from 'kvorum/yandex';

const network = YandexNetwork.fromIds({
  networkId: 'enpbc5l8k4h1v5e9q6r2',
  subnets: [{ zone: 'ru-central1-a', id: 'e9bnlk3a5s6f7h8j9k0l', cidr: '10.0.0.0/24' }],
});
const subnet = network.subnet('ru-central1-a');

const app = new ClusterApp();
const stack = new TerraformStack(app, 'lab-network');
new YandexProvider(stack, 'yandex');
new ApiLoadBalancer(stack, 'api', { cluster: 'lab', masters: [{ subnet, address: subnet.address(10) }] });
app.synth();
