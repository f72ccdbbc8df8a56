import { YandexNetwork } from 'kvorum/yandex';

const network = YandexNetwork.fromIds({
  networkId: 'enpbc5l8k4h1v5e9q6r2',
  subnets: [{ zone: 'ru-central1-a', id: 'e9bnlk3a5s6f7h8j9k0l', cidr: '10.0.0.0/24' }],
});
console.assert(network.subnet('ru-central1-a').address(10) === '10.0.0.10');
