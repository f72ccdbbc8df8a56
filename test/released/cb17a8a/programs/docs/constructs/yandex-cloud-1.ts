import { MachineOs } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

const office = ['203.0.113.0/24'];
export const infrastructure = new YandexCloud({
  folderId: 'b1g4c2a3g6vkffp3qacq',
  os: MachineOs.debian({ release: '13' }),
  imageFamily: 'debian-13',
  network: { cidr: '10.10.0.0/16' },
  zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
  masters: { cores: 4, memory: 8, publicAddresses: true },
  workers: { count: 3, cores: 4, memory: 8, balancer: { ports: [{ port: 443, targetPort: 30443 }], clients: ['0.0.0.0/0'] } },
  sshClients: office,
  apiClients: office,
  publicApi: true,
});
