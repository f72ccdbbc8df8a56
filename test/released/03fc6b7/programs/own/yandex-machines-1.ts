import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { MasterInstance, YandexNetwork, YandexProvider } from 'kvorum/yandex';

const network = YandexNetwork.fromIds({
  networkId: 'enpbc5l8k4h1v5e9q6r2',
  subnets: [
    { zone: 'ru-central1-a', id: 'e9bnlk3a5s6f7h8j9k0l', cidr: '10.0.0.0/24' },
    { zone: 'ru-central1-d', id: 'e2lq5w6e7r8t9y0u1i2o', cidr: '10.0.1.0/24' },
    { zone: 'ru-central1-e', id: 'fl8z5x6c7v8b9n0m1a2s', cidr: '10.0.2.0/24' },
  ],
});

// Each master has its zone by name: it cannot move when a list changes.
const masters = { 'master-0': 'ru-central1-a', 'master-1': 'ru-central1-d', 'master-2': 'ru-central1-e' } as const;

const app = new ClusterApp();
let previous: TerraformStack | undefined;
for (const [host, zone] of Object.entries(masters)) {
  const subnet = network.subnet(zone);
  const stack = new TerraformStack(app, `lab-${host}`);
  new YandexProvider(stack, 'yandex');
  if (previous !== undefined) stack.addDependency(previous);
  previous = stack;
  new MasterInstance(stack, host, {
    cluster: 'lab',
    host,
    subnet,
    address: subnet.address(10),
    imageId: 'fd8k5kam36qhmnojj8je',
    cores: 4,
    memory: 8,
    userData: '{"ignition":{"version":"3.4.0"}}',
  });
}
app.synth();
