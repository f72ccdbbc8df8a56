/** What a kubeadm cluster learns from endpoints and infrastructures that are not the library's. */
import { ClusterApp } from 'kvorum';
import type { EndpointPlan, IApiEndpoint, IInfrastructure, MultiMasterCluster } from 'kvorum';
import {
  ApiServerBalancer,
  BalancerPrograms,
  HaproxyService,
  KeepalivedService,
  VirtualAddress,
} from 'kvorum/balancer';

import { refusals } from '../support/errors';
import { hosts, kubeadm, lab, MASTERS } from './clusters';

const ADDRESS = '10.150.0.160';
const NAMES = MASTERS.map(({ name }) => name);
const API = { host: 'api.lab.internal', port: 6443, certSans: ['api.lab.internal', ADDRESS] };
const VIRTUAL_IP = { address: ADDRESS, port: 6443, hosts: NAMES };
const KUBE_VIP = {
  files: ['/etc/kubernetes/manifests/kube-vip.yaml'],
  holdsVirtualIp: true,
  image: 'example.org/kube-vip:v1.0.0',
};

function withEndpoint(plan: Partial<EndpointPlan>): MultiMasterCluster {
  const endpoint: IApiEndpoint = { name: 'own', bindEndpoint: () => ({ ...API, ...plan }) };
  return lab(ClusterApp.forTesting(), kubeadm({ phase: undefined }), { endpoint });
}

function outputOf({ node }: MultiMasterCluster): Readonly<Record<string, string>> {
  return Object.fromEntries(
    (node.root as ClusterApp).render().map(({ path, text }) => [path.replace(/^.*?lab\//, ''), text]),
  );
}

describe('an endpoint', () => {
  it('gives its virtual IP to the runbooks, its files to apply.sh, and its image to the list', () => {
    const services = NAMES.map((host) => ({ host, ...KUBE_VIP }));
    const output = outputOf(withEndpoint({ virtualIp: VIRTUAL_IP, services }));
    expect(output['runbooks/status.sh']).toContain(`https://${ADDRESS}:6443`);
    expect(output['apply.sh']).toContain(`virtual_ip_items=(${KUBE_VIP.files[0]})`);
    expect(output['images.txt']).toContain(KUBE_VIP.image);
  });

  it('has no virtual IP in the runbooks if the masters do not hold it', () => {
    expect(outputOf(withEndpoint({ virtualIp: { ...VIRTUAL_IP, hosts: [] } }))['runbooks/status.sh']).not.toContain(
      ADDRESS,
    );
  });

  it.each([8443, 443])(
    'that returns only haproxy and keepalived, with the port %i, gets the rest from these parts',
    (port) => {
      const programs = BalancerPrograms.inImage();
      const { haproxy } = new ApiServerBalancer({ servers: MASTERS, port: 8443, ca: '/etc/ca.crt' });
      const holders = MASTERS.map((master) => ({ ...master, interface: 'eth1' }));
      const address = new VirtualAddress({ cluster: 'lab', address: ADDRESS, hosts: holders });
      const parts = NAMES.map((host) => ({
        host,
        parts: [
          new HaproxyService({ haproxy, programs }),
          new KeepalivedService({ keepalived: address.keepalived(host), programs }),
        ],
      }));
      const cluster = withEndpoint({ port, parts });
      expect(cluster.endpoint?.virtualIp).toEqual({ ...VIRTUAL_IP, port: 8443, interface: 'eth1' });
      expect(cluster.endpoint?.services?.filter(({ host }) => host === 'master02')).toMatchObject([
        { unit: 'haproxy.service', files: ['/etc/haproxy/haproxy.cfg'], caFiles: ['/etc/ca.crt'] },
        { unit: 'keepalived.service', files: ['/etc/keepalived/keepalived.conf'], holdsVirtualIp: true },
      ]);
      const output = outputOf(cluster);
      expect(output['runbooks/status.sh']).toContain(`https://${ADDRESS}:8443`);
      expect(output['hosts/master02/keepalived.conf']).toBe(address.keepalived('master02').toString());
    },
  );

  const service = (change: object) => ({ services: [{ host: 'master01', ...KUBE_VIP, ...change }] });
  it.each([
    ['virtualIp', { virtualIp: ADDRESS }],
    ['virtualIp.address', { virtualIp: { ...VIRTUAL_IP, address: 'api' } }],
    ['virtualIp.port', { virtualIp: { ...VIRTUAL_IP, port: 0 } }],
    ['virtualIp.hosts[0]', { virtualIp: { ...VIRTUAL_IP, hosts: ['other'] } }],
    ['virtualIp.interface', { virtualIp: { ...VIRTUAL_IP, interface: 'eth 0' } }],
    ['services', { services: {} }],
    ['services[0].host', service({ host: 'other' })],
    ['services[0].unit', service({ unit: 'kube-vip' })],
    ['services[0].files', service({ files: undefined })],
    ['services[0].files[0]', service({ files: ['/etc/*'] })],
    ['services[0].caFiles[0]', service({ caFiles: ['ca.crt'] })],
    ['services[0].holdsVirtualIp', service({ holdsVirtualIp: 'yes' })],
    ['services[0].image', service({ image: 'a b' })],
  ])('is rejected with an invalid %s', (property, plan) => {
    expect(refusals(() => withEndpoint(plan as never))).toEqual([`KV2008 endpoint.bindEndpoint.${property}`]);
  });
});

it.each([
  [false, 'apply.sh'],
  [undefined, 'hosts/apply.sh'],
  [true, 'hosts/apply.sh'],
])('an infrastructure with createsMachines %s gets %s', (createsMachines, script) => {
  const existing = hosts();
  const infrastructure: IInfrastructure = {
    name: 'the rack',
    createsMachines,
    bindHosts: (context) => existing.bindHosts(context),
    bindMachines: () => ({}),
  };
  const cluster = lab(ClusterApp.forTesting(), kubeadm({ phase: undefined }), { infrastructure, runbooks: false });
  expect(Object.keys(outputOf(cluster)).filter((path) => path.endsWith('apply.sh'))).toEqual([script]);
});
