// fails
import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { MasterInstance, YandexNetwork } from 'kvorum/yandex';

const network = YandexNetwork.fromIds({
  networkId: 'enpbc5l8k4h1v5e9q6r2',
  subnets: [{ zone: 'ru-central1-a', id: 'e9bnlk3a5s6f7h8j9k0l', cidr: '10.0.0.0/24' }],
});
new MasterInstance(new TerraformStack(new ClusterApp(), 'lab-master-0'), 'master-0', {
  cluster: 'lab',
  host: 'master-0',
  subnet: network.subnet('ru-central1-a'),
  address: '10.0.0.1',
  imageId: 'fd8k5kam36qhmnojj8je',
  cores: 5,
  memory: 8,
});
