/** A cluster next to other clusters and to the program's own stacks. */
import { TerraformOutput, TerraformStack, TerraformVariable } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { Hostname } from 'kvorum/machine';
import type { YandexCloudProps } from 'kvorum/yandex';
import { VpcAddress, VpcNetwork, WorkerInstance, YandexCloud, YandexNetwork, YandexProvider } from 'kvorum/yandex';

import { codesOf } from '../support/errors';
import { foundOf } from '../support/findings';
import { backend, cluster, PROPS, stacksIn } from './cloud-cluster';

type Props = Partial<YandexCloudProps>;

const ZONE = 'ru-central1-a';
const balancer = { ports: [{ port: 443, targetPort: 30443 }], clients: ['0.0.0.0/0'] };

let app: ClusterApp;
let own: TerraformStack;
beforeEach(() => {
  app = ClusterApp.forTesting();
  own = new TerraformStack(app, 'own');
  new YandexProvider(own, 'yandex');
});

const add = (name: string, props: Props): YandexCloud =>
  cluster(app, { backend, zones: [ZONE], ...props }, 1, 'steady', name).infrastructure as YandexCloud;
const network = (networkId: string, cidr = '10.1.0.0/24') => ({
  network: YandexNetwork.fromIds({ networkId, subnets: [{ zone: ZONE, id: 'e9b1', cidr }] }),
});
const textOf = (stack: string): string => JSON.stringify(stacksIn(app).get(stack));

describe('two clusters', () => {
  const clashes = (): readonly string[] => ['KV7126', 'KV7127'].filter((code) => foundOf(app, code).length > 0);

  test.each([
    ['in the same subnets', network('enp1'), ['KV7127']],
    ['in other subnets of a network', network('enp1', '10.2.0.0/24'), []],
    ['with the same prefix', { ...network('enp1', '10.2.0.0/24'), hostnamePrefix: 'prod' }, ['KV7126']],
    ['with an offset', { ...network('enp1'), addressOffset: 100 }, []],
    ['in different networks', network('enp2'), []],
  ])('%s', (_, stage, expected) => {
    add('prod', network('enp1'));
    add('stage', stage);
    expect(clashes()).toEqual(expected);
  });

  test('with their own networks do not clash', () => {
    add('prod', {});
    add('stage', {});
    expect(clashes()).toEqual([]);
  });

  test('clash in a network that the program creates', () => {
    const shared = new VpcNetwork(own, 'shared', {});
    add('prod', network(shared.id));
    add('stage', network(shared.id));
    expect(foundOf(app, 'KV7127')).toMatchObject([{ given: '10.1.0.10, 10.1.0.20, 10.1.0.21' }]);
  });
});

test("a prefix changes the name in the cloud, but not the host's", () => {
  add('prod', { ...network('enp1'), hostnamePrefix: 'prod', addressOffset: 100 });
  expect(stacksIn(app).get('prod-master-0')?.resource?.yandex_compute_instance?.master_0).toMatchObject({
    name: 'prod-master-0',
    hostname: 'prod-master-0',
    network_interface: [{ ip_address: '10.1.0.110' }],
  });
  const { text } = app.render().find(({ path }) => path.endsWith('worker-0.bu'))!;
  expect(text).toMatch(/path: \/etc\/hostname[^]{0,120} worker-0\n/);
});

test("a prefix leaves the program's own Hostname part alone", () => {
  add('prod', { hostnamePrefix: 'prod', parts: [...PROPS.parts!, new Hostname()] });
  expect(textOf('prod-workers')).toContain('"hostname":"prod-worker-1"');
});

test('reserved addresses can be tokens', () => {
  const reserve = (id: string): string =>
    new VpcAddress(own, id, { externalIpv4Address: { zoneId: ZONE } }).getStringAttribute(
      'external_ipv4_address[0].address',
    );
  add('prod', {
    masters: { ...PROPS.masters, publicAddresses: [reserve('master')] },
    workers: {
      ...PROPS.workers!,
      count: 1,
      publicAddresses: [reserve('worker')],
      balancer: { ...balancer, publicAddress: reserve('ingress') },
    },
    publicApi: true,
    publicApiAddress: reserve('api'),
  });
  expect(textOf('prod-master-0')).toMatch(/"nat_ip_address":"\$\{data.terraform_remote_state[^"]*master/);
  expect(textOf('prod-workers')).toMatch(/"nat_ip_address":"\$\{data.terraform_remote_state[^"]*worker/);
  expect(textOf('prod-network').match(/"address":"\$\{data.terraform_remote_state/g)).toHaveLength(2);
});

test('a reserved API address needs the load balancer, and must be an address', () => {
  expect(codesOf(() => add('prod', { publicApiAddress: '203.0.113.1' }))).toEqual(['KV1202']);
  expect(codesOf(() => add('prod', { publicApi: true, publicApiAddress: 'api' }))).toEqual(['KV1206']);
});

test("other stacks can use the balancers' addresses", () => {
  const cloud = add('prod', { publicApi: true, workers: { ...PROPS.workers!, balancer } });
  new TerraformOutput(own, 'addresses', { value: [cloud.apiAddress, cloud.workersAddress] });
  expect(textOf('own').match(/\$\{data.terraform_remote_state/g)).toHaveLength(2);
  expect(textOf('prod-network')).not.toContain('workers_address');
});

test("the workers' balancer has an output on request", () => {
  const cloud = add('prod', { workers: { ...PROPS.workers!, balancer: { ...balancer, addressOutput: true } } });
  expect(textOf('prod-network')).toContain('"workers_address":{"value":"${one([for');
  expect(cloud.apiAddress).toBeUndefined();
});

test.each<[string, (value: TerraformVariable) => unknown]>([
  ['cores', ({ numberValue }) => new YandexCloud({ ...PROPS, masters: { cores: numberValue, memory: 8 } })],
  ['cidr', ({ stringValue }) => add('prod', { network: { cidr: stringValue } })],
  ['subnets[0].cidr', ({ stringValue }) => network('enp1', stringValue)],
  ['apiClients[0]', ({ listValue }) => new YandexCloud({ ...PROPS, apiClients: listValue })],
  [
    'userData',
    ({ stringValue: userData }) => {
      const subnet = network('enp1').network.subnet(ZONE);
      const place = { cluster: 'lab', host: 'worker-0', subnet, address: subnet.address(20) };
      return new WorkerInstance(own, 'worker', { ...place, imageId: 'fd81', cores: 2, memory: 4, userData });
    },
  ],
])('a token for %s is rejected as a token', (property, make) => {
  const run = (): unknown => make(new TerraformVariable(own, `value${own.node.children.length}`, {}));
  expect(run).toThrow(property);
  expect(run).toThrow('the value is known only when Terraform runs');
});
