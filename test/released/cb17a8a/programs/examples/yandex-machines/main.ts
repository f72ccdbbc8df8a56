import { App, LocalBackend, TerraformStack } from 'cdktf';
import {
  ApiLoadBalancer,
  ComputePlacementGroup,
  MasterInstance,
  SecurityGroups,
  WorkerInstance,
  YandexNetwork,
  YandexProvider,
} from 'kvorum/yandex';

const cluster = 'lab';
const imageId = 'fd8k5kam36qhmnojj8je';
// Each host has its zone by name: it cannot move when a list changes.
const masters = { 'master-0': 'ru-central1-a', 'master-1': 'ru-central1-d', 'master-2': 'ru-central1-e' } as const;
const workers = { 'worker-0': 'ru-central1-a', 'worker-1': 'ru-central1-d', 'worker-2': 'ru-central1-e' } as const;

/** A stack with its provider, and with its state beside cdktf.out. */
class LabStack extends TerraformStack {
  constructor(app: App, name: string) {
    super(app, `${cluster}-${name}`);
    new LocalBackend(this, { path: `../../../terraform.${cluster}-${name}.tfstate` });
    new YandexProvider(this, 'yandex', { folderId: 'b1g4c2a3g6vkffp3qacq' });
  }
}

/** The config with which a machine boots: here, its name and nothing else. */
function userData(host: string): string {
  const file = { path: '/etc/hostname', mode: 0o644, contents: { source: `data:,${host}` } };
  return JSON.stringify({ ignition: { version: '3.4.0' }, storage: { files: [file] } });
}

/** Three masters in three zones, each in a stack of its own, three workers, and a balancer for people. */
export function program(app: App): void {
  const shared = new LabStack(app, 'network');
  const network = new YandexNetwork(shared, 'network', {
    ...{ name: cluster, cidr: '10.10.0.0/16' },
    zones: Object.values(masters),
  });
  const groups = new SecurityGroups(shared, 'security-groups', {
    cluster,
    networkId: network.networkId,
    apiClients: ['0.0.0.0/0'],
    balancedPort: 6443,
  });
  const spread = new ComputePlacementGroup(shared, 'masters', {
    name: `${cluster}-masters`,
    placementStrategySpread: true,
  });
  new ApiLoadBalancer(shared, 'api', {
    cluster,
    masters: Object.values(masters).map((zone) => {
      const subnet = network.subnet(zone);
      return { subnet, address: subnet.address(10) };
    }),
  });

  let previous: TerraformStack = shared;
  for (const [host, zone] of Object.entries(masters)) {
    const stack = new LabStack(app, host);
    // One at a time: `cdktf deploy '*'` would start all three at once.
    stack.addDependency(previous);
    previous = stack;
    const subnet = network.subnet(zone);
    new MasterInstance(stack, host, {
      ...{ cluster, host, subnet, address: subnet.address(10), imageId, cores: 4, memory: 8 },
      ...{ securityGroupIds: [groups.masters.id], placementGroupId: spread.id, userData: userData(host) },
    });
  }

  const stackOfWorkers = new LabStack(app, 'workers');
  for (const [host, zone] of Object.entries(workers)) {
    const subnet = network.subnet(zone);
    new WorkerInstance(stackOfWorkers, host, {
      ...{ cluster, host, subnet, address: subnet.address(20), imageId, cores: 4, memory: 16 },
      ...{ securityGroupIds: [groups.workers.id], userData: userData(host) },
    });
  }
}

if (require.main === module) {
  const app = new App();
  program(app);
  app.synth();
}
