/** Access to the machines of a cluster, cheaper workers, and quotas. */
import { ClusterApp } from 'kvorum';
import { SecurityRuleTarget } from 'kvorum/yandex';
import type { YandexCloud, YandexCloudProps, YandexWorkers } from 'kvorum/yandex';

import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { codesOf } from '../support/errors';
import { foundOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster, stacksIn } from './cloud-cluster';

const folder = freshFolder();
silentStderr();

const program =
  (workers: Partial<YandexWorkers> = {}, more: Partial<YandexCloudProps> = {}): Program =>
  (app) =>
    void cluster(app, { backend, workers: { count: 2, cores: 2, memory: 4, ...workers }, ...more });

function appOf(make: Program): ClusterApp {
  const app = ClusterApp.forTesting();
  make(app);
  return app;
}

const nodePorts = {
  name: 'node-ports',
  from: SecurityRuleTarget.networks('10.0.0.0/8'),
  protocol: 'TCP',
  ports: [30000, 32767],
} as const;
const https = { port: 443, targetPort: 30443 };

test("a balancer in front of the workers, with its required rules and the program's rules", () => {
  const app = appOf(program({ allow: [nodePorts], balancer: { ports: [https], clients: ['0.0.0.0/0'] } }));
  expect(stacksIn(app).get('prod-network')?.resource).toMatchObject({
    yandex_lb_target_group: { prod_workers: { target: [{ address: '10.10.0.20' }, { address: '10.10.128.21' }] } },
    yandex_lb_network_load_balancer: { prod_workers: { listener: [{ port: 443, target_port: 30443 }] } },
    yandex_vpc_security_group_rule: {
      prod_workers_ingress_node_ports: { from_port: 30000, to_port: 32767 },
      prod_workers_ingress_balanced_30443: { port: 30443, v4_cidr_blocks: ['0.0.0.0/0'] },
      prod_workers_ingress_health_checks: { port: 30443, predefined_target: 'loadbalancer_healthchecks' },
    },
  });
});

test('the program can add rules to the security groups, up to 50', () => {
  const app = ClusterApp.forTesting();
  const { workers } = (cluster(app, { backend }).infrastructure as YandexCloud).securityGroups!;
  for (let i = 4; i < 50; i++) workers.allow({ ...nodePorts, name: `rule-${i}` });
  expect(foundOf(app, 'KV7122')).toEqual([]);
  workers.allow({
    ...nodePorts,
    from: SecurityRuleTarget.networks(...Array.from({ length: 52 }, (_, i) => `10.${i}.0.0/16`)),
  });
  expect(
    foundOf(app, 'KV7122')
      .map(({ given }) => given)
      .sort(),
  ).toEqual(['51', '52']);
});

test('cheap workers with reserved addresses', () => {
  const stacks = stacksIn(
    appOf(program({ coreFraction: 20, preemptible: true, publicAddresses: ['203.0.113.1', '203.0.113.2'] })),
  );
  expect(stacks.get('prod-workers')?.resource?.yandex_compute_instance?.worker_1).toMatchObject({
    resources: { core_fraction: 20 },
    scheduling_policy: { preemptible: true },
    network_interface: [{ nat: true, nat_ip_address: '203.0.113.2' }],
  });
  expect(JSON.stringify(stacks.get('prod-master-0'))).not.toMatch(/preemptible|core_fraction|"nat"/);
});

test.each([
  ['KV7123', program({ publicAddresses: ['203.0.113.1'] })],
  ['KV7002', program({ coreFraction: 5 })],
  ['KV7002', program({ platform: 'standard-v1', count: 3 })],
  ['KV1206', program({ balancer: { ports: [https, { ...https, targetPort: 1 }], clients: ['0.0.0.0/0'] } })],
  ['KV1201', program({}, { masters: { cores: 4, memory: 8, preemptible: true } as never })],
])('rejected with %s', (code, make) => expect(codesOf(() => appOf(make))).toEqual([code]));

test('the plan shows which changes stop machines', () => {
  const { text } = changed(
    program({ coreFraction: 50, preemptible: true, publicAddresses: true }),
    adopted(program(), folder()),
  );
  expect(text).toMatch(/core_fraction.*stops the machine/);
  expect(text).toMatch(/preemptible.*stops the machine/);
  expect(text).toMatch(/network_interface$/m);
});

test('quotas are reported until the program sets them, or the cluster is running', () => {
  const lacks = (app: ClusterApp): readonly string[] => foundOf(app, 'KV7121').map(({ given }) => given);
  const fresh: Program = (app) => void cluster(app, { backend }, 3, 'bootstrap');
  expect([lacks(appOf(fresh)), lacks(appOf(program()))]).toEqual([['346 GB of SSD'], []]);
  expect(lacks(appOf(program({}, { quotas: { ssd: 346 } })))).toEqual([]);
  const large = program({ count: 11, publicAddresses: true }, { quotas: { ssd: 1000 } });
  const lock = adopted(program(), folder());
  expect(lacks(changed(fresh, lock).app)).toEqual([]);
  expect(lacks(changed(large, lock).app)).toEqual(['14 machines, 34 cores, 11 public addresses']);
});

test('the etcd disk has room for its quota and a copy', () => {
  const found = (etcdDiskSize: number): readonly unknown[] =>
    foundOf(appOf(program({}, { masters: { cores: 4, memory: 8, etcdDiskSize } })), 'KV2212');
  expect([found(4), found(5)]).toMatchObject([[{ given: '4 GiB' }], []]);
});
