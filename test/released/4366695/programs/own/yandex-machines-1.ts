import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { MasterInstance, YandexNetwork, YandexProvider } from 'kvorum/yandex';

const subnet = YandexNetwork.fromIds({
  networkId: 'enpbc5l8k4h1v5e9q6r2',
  subnets: [{ zone: 'ru-central1-a', id: 'e9bnlk3a5s6f7h8j9k0l', cidr: '10.0.0.0/24' }],
}).subnet('ru-central1-a');

const app = new ClusterApp();
const stack = new TerraformStack(app, 'lab-master-0');
new YandexProvider(stack, 'yandex');
new MasterInstance(stack, 'master-0', {
  cluster: 'lab',
  host: 'master-0',
  subnet,
  address: subnet.address(10),
  imageId: 'fd8k5kam36qhmnojj8je',
  cores: 4,
  memory: 8,
});
app.synth();
