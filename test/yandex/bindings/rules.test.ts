/** What the provider accepts and the cloud does not, and the other way round. */
import { ComputeInstance, LbNetworkLoadBalancer, LbTargetGroup } from 'kvorum/yandex';
import type { ComputeInstanceConfig } from 'kvorum/yandex';

import { codesOf } from '../../support/errors';
import { findingsOf } from '../../support/findings';
import { newStack } from '../stacks';

interface Balancer {
  readonly type?: 'internal';
  readonly targetPort?: number;
  readonly httpPort?: number;
  readonly group?: string;
}

test.each<readonly [readonly Balancer[], readonly string[]]>([
  [[{}, {}], ['KV7020']],
  [[{}, { targetPort: 6443 }], ['KV7020']],
  [[{}, { targetPort: 8443 }], []],
  [[{}, { group: 'enp1' }], []],
  [[{ type: 'internal' }], ['KV7021']],
  [[{ httpPort: 6443 }], ['KV7022']],
  [[{ httpPort: 10256 }], []],
])('load balancers %j: %j', (balancers, codes) => {
  const stack = newStack();
  const targets = new LbTargetGroup(stack, 'masters', {});
  balancers.forEach(({ type, targetPort, httpPort, group = targets.id }, i) => {
    const check = httpPort === undefined ? { tcpOptions: { port: 6443 } } : { httpOptions: { port: httpPort } };
    new LbNetworkLoadBalancer(stack, `balancer-${i}`, {
      type,
      listener: [{ name: 'api', port: 6443, targetPort, externalAddressSpec: {} }],
      attachedTargetGroup: [{ targetGroupId: group, healthcheck: [{ name: 'api', ...check }] }],
    });
  });
  expect(findingsOf(stack.node.root).map(({ code }) => code)).toEqual(codes);
});

test.each<readonly [Partial<ComputeInstanceConfig>, readonly string[]]>([
  [{ hostname: 'cp-0.site.example.org' }, []],
  [{ hostname: 'cp-0.' }, []],
  [{ hostname: 'cp-0..org' }, ['KV1206']],
  [{ zone: 'ru-central1-d' }, ['KV7002']],
  [{ zone: 'ru-central1-d', platformId: 'standard-v2' }, []],
  [{ zone: 'ru-central1-e' }, ['KV7002']],
  [{ zone: 'ru-central1-e', platformId: 'highfreq-v3' }, ['KV7002']],
  [{ zone: 'ru-central1-d', platformId: 'highfreq-v3' }, []],
  [{ platformId: 'highfreq-v3', schedulingPolicy: { preemptible: true } }, ['KV7002']],
  [{ platformId: 'standard-v3', schedulingPolicy: { preemptible: true } }, []],
  [{ resources: { cores: 8, memory: 48, gpus: 1 } }, ['KV7002']],
  [{ resources: { cores: 8, memory: 48, gpus: 1 }, platformId: 'gpu-standard-v2' }, []],
  [{ resources: { cores: 8, memory: 48, gpus: 1 }, platformId: 'gpu-standard-v2', zone: 'ru-central1-d' }, ['KV7002']],
  [{ resources: { cores: 8, memory: 48, gpus: 2 }, platformId: 'gpu-standard-v2' }, ['KV7002']],
  [{ resources: { cores: 8, memory: 48, gpus: 1, coreFraction: 50 }, platformId: 'gpu-standard-v2' }, ['KV7002']],
  [{ resources: { cores: 3, memory: 6, gpus: 0 } }, ['KV7002']],
])('a machine with %j: %j', (change, codes) => {
  const config = {
    resources: { cores: 2, memory: 4 },
    bootDisk: { diskId: 'fhm1' },
    networkInterface: [{ subnetId: 'e9b1' }],
  };
  expect(codesOf(() => new ComputeInstance(newStack(), 'machine', { ...config, ...change }))).toEqual(codes);
});
