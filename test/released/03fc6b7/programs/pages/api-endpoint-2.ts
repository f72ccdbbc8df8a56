import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { IDistribution } from 'kvorum';
import { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import { MachineOs } from 'kvorum/machine';

const distribution: IDistribution = {
  name: 'Kubernetes by hand',
  serves: ['endpoint'],
  bindDistribution: (_, { hosts }) => ({ machines: hosts.hosts.map(({ name }) => ({ host: name, parts: [] })) }),
};
const api = { name: 'api.lab.internal', port: 8443, ca: '/etc/kubernetes/pki/ca.crt' };

const app = new ClusterApp();
new MultiMasterCluster(app, 'lab', {
  replicas: 3,
  distribution,
  infrastructure: new ExistingHosts({
    os: MachineOs.altContainer(),
    masters: [
      { name: 'master01', address: '10.150.0.161' },
      { name: 'master02', address: '10.150.0.162' },
      { name: 'master03', address: '10.150.0.163' },
    ],
    workers: [{ name: 'worker01', address: '10.150.0.171' }],
  }),
  endpoint: new NodeLocalEndpoint({
    ...api,
    programs: BalancerPrograms.inImage(),
    public: new KeepalivedEndpoint({
      ...api,
      virtualIp: '10.150.0.160',
      on: 'masters',
      interface: 'eth0',
      subnet: '10.150.0.0/24',
    }),
  }),
});
app.synth();
