import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { YandexNetwork, YandexProvider } from 'kvorum/yandex';

const app = new ClusterApp();
const stack = new TerraformStack(app, 'lab-network');
new YandexProvider(stack, 'yandex', { folderId: 'b1g4c2a3g6vkffp3qacq' });
const network = new YandexNetwork(stack, 'network', {
  ...{ name: 'lab', cidr: '10.10.0.0/16' },
  zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
});
console.assert(network.subnet('ru-central1-d').address(10) === '10.10.128.10');
app.synth();
