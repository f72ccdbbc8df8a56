// fails
import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { ApiLoadBalancer, YandexNetwork } from 'kvorum/yandex';

const subnet = YandexNetwork.fromIds({
  networkId: 'enpbc5l8k4h1v5e9q6r2',
  subnets: [{ zone: 'ru-central1-a', id: 'e9bnlk3a5s6f7h8j9k0l', cidr: '10.0.0.0/24' }],
}).subnet('ru-central1-a');
new ApiLoadBalancer(new TerraformStack(new ClusterApp(), 'lab-network'), 'api', {
  cluster: 'lab',
  masters: [{ subnet, address: subnet.address(10) }],
  internal: { subnet, address: subnet.address(5), targetPort: 6443 },
});
