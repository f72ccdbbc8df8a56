import { ApiObject, Testing, Yaml } from 'cdk8s';
import { Construct } from 'constructs';
import { ClusterApp, ExistingHosts, HostAddress, MultiMasterCluster, OutputFile } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdConnection } from 'kvorum/etcd';

import type {
  ClusterSite,
  DistributionInput,
  DistributionPlan,
  EndpointPlan,
  HostPlan,
  IApiEndpoint,
  IDistribution,
  IInfrastructure,
  MachinePlan,
} from '../../lib/roles/former-roles';
import { refusals } from '../support/errors';

// Strategies as they were written when hosts had texts for addresses, and distributions made the machine configs.

class Rack implements IInfrastructure {
  public readonly name = 'a rack';
  public bound: MachinePlan | undefined;

  public bindHosts({ masters }: ClusterSite): HostPlan {
    return {
      hosts: Array.from({ length: masters }, (_, i) => ({ name: `m${i}`, role: 'master', address: `10.9.0.${i + 1}` })),
    };
  }

  public bindMachines(site: ClusterSite, plan: MachinePlan): void {
    this.bound = plan;
    for (const { host, config } of plan.distribution.machineConfigs)
      new OutputFile(config, 'File', { path: `${site.name}/hosts/${host.name}.txt`, content: `${host.address}\n` });
  }
}

class Floating implements IApiEndpoint {
  public readonly name = 'a floating address';

  public bindEndpoint(_site: ClusterSite, { hosts }: HostPlan): EndpointPlan {
    const certSans = ['10.9.0.100', ...hosts.map((host) => host.address ?? host.name)];
    return { host: '10.9.0.100', port: 6443, certSans, machineConfigs: [] };
  }
}

class Toy implements IDistribution {
  public readonly name = 'a toy';

  public bindDistribution({ chart }: ClusterSite, { hosts, endpoint }: DistributionInput): DistributionPlan {
    const data = { hosts: hosts.hosts.map(({ address }) => address).join(), configs: endpoint?.machineConfigs.length };
    const info = new ApiObject(chart, 'info', { apiVersion: 'v1', kind: 'ConfigMap', ...{ data } });
    const machines = new Construct(chart, 'machines');
    return {
      machineConfigs: hosts.hosts.map((host) => ({ host, config: new Construct(machines, host.name) })),
      defaultChild: info,
    };
  }
}

const cluster = (props: Partial<MultiMasterClusterProps>) =>
  new MultiMasterCluster(ClusterApp.forTesting(), 'old', { replicas: 3, ...props });
const release = DeckhouseRelease.V1_76;

it('three legacy strategies make a cluster', () => {
  const made = cluster({ distribution: new Toy(), infrastructure: new Rack(), endpoint: new Floating() });
  expect(made.hosts.hosts.map(({ address }) => address.ifFixed)).toEqual(['10.9.0.1', '10.9.0.2', '10.9.0.3']);
  expect(made.endpoint?.certSans).toEqual(['10.9.0.100', '10.9.0.1', '10.9.0.2', '10.9.0.3']);
  expect(Testing.synth(made)[0]).toMatchObject({ data: { hosts: '10.9.0.1,10.9.0.2,10.9.0.3', configs: 0 } });
  const files = (made.node.root as ClusterApp).render().filter(({ path }) => path.includes('/hosts/'));
  expect(files.map(({ path, text }) => `${path} ${text}`)).toEqual(
    [0, 1, 2].map((i) => `old/hosts/m${i}.txt 10.9.0.${i + 1}\n`),
  );
});

it('a legacy infrastructure works with a current distribution, and gets its hosts back under its own names', () => {
  const infrastructure = new Rack();
  cluster({ distribution: new Deckhouse({ release }), infrastructure });
  expect(infrastructure.bound?.hosts.hosts[0]).toEqual({ name: 'm0', role: 'master', address: '10.9.0.1' });
  expect(infrastructure.bound?.distribution.machineConfigs).toEqual([]);
});

it('a host of a legacy infrastructure may have no address', () => {
  const infrastructure = {
    name: 'a cloud',
    bindHosts: () => ({ hosts: [{ name: 'm0', role: 'master' as const }] }),
    bindMachines: () => undefined,
  };
  const { hosts } = cluster({ replicas: 1, distribution: new Toy(), infrastructure });
  expect(hosts.hosts[0]?.address).toBe(HostAddress.NONE);
});

it('a legacy distribution gets only the legacy options', () => {
  const masters = [0, 1, 2].map((i) => ({ name: `m${i}`, address: `10.9.0.${i + 1}` }));
  const make = (props: Partial<MultiMasterClusterProps>) => () =>
    cluster({ distribution: new Toy(), infrastructure: new ExistingHosts({ masters }), ...props });
  expect(refusals(make({ audit: AuditPolicy.recommended(), etcd: { backup: {} } }))).toEqual([]);
  const external = new EtcdConnection({ endpoints: ['https://10.5.0.1:2379'] });
  expect(refusals(make({ etcd: { external } }))).toEqual(['KV2204 etcd.external']);
  expect(Yaml.stringify(make({})().hosts.hosts[0])).toContain('address: 10.9.0.1\n');
});
