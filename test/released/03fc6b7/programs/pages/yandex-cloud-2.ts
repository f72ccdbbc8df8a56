import { SecurityRuleTarget } from 'kvorum/yandex';
import type { YandexWorkers } from 'kvorum/yandex';

export const workers: YandexWorkers = {
  count: 3,
  cores: 4,
  memory: 8,
  coreFraction: 50,
  balancer: { ports: [{ port: 443, targetPort: 30443 }], clients: ['0.0.0.0/0'] },
  allow: [{ name: 'node-ports', from: SecurityRuleTarget.networks('10.0.0.0/8'), protocol: 'TCP', ports: [30000, 32767] }],
};
