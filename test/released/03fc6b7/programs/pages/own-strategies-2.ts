// fails
import { ClusterApp, HostAddress, MultiMasterCluster } from 'kvorum';
import type { ClusterContext, HostPlan } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const endpoint = {
  name: 'my balancer',
  bindEndpoint: (context: ClusterContext, { hosts }: HostPlan) => {
    hosts.forEach((host) => context.fixedAddressOf(host, 'the list of servers of my balancer'));
    return { host: 'api.example.com', port: 6443, certSans: ['api.example.com'] };
  },
};
const infrastructure = {
  name: 'my cloud',
  bindHosts: () => ({
    hosts: [{ name: 'm0', role: 'master' as const, address: HostAddress.afterApply('${vm.m0.address}') }],
  }),
  bindMachines: () => ({}),
};

const app = new ClusterApp();
const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76 });
new MultiMasterCluster(app, 'prod', { replicas: 1, distribution, infrastructure, endpoint });
