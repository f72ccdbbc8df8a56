import { SecurityRuleTarget } from 'kvorum/yandex';
import type { SecurityRule } from 'kvorum/yandex';

const from = SecurityRuleTarget.networks('10.10.0.0/16');
export const allow: SecurityRule[] = [{ name: 'node-exporter', from, protocol: 'TCP', ports: 9100 }];
