/** Faults that only show between the files of a cluster. Each has a twin that is sound. */
import { checkFiles } from '../../lib/existing/check/check-files';
import { Inventory } from '../../lib/existing/inventory';
import {
  HAPROXY,
  INSTALL,
  MASTER_NODES,
  MASTER_ROLE,
  nodeObject,
  staticGroup,
  staticInstance,
  stream,
} from './samples';

type Texts = Readonly<Record<string, string>>;

function findings(files: Texts): string[] {
  const inventory = new Inventory(Object.entries(files).map(([name, content]) => ({ name, content })));
  return checkFiles(inventory)
    .problems.filter(({ type }) => /^KV(?:6[01]|902|3510)/.test(type.code))
    .map(({ type, file }) => `${type.level} ${type.code} ${file.name}`);
}

const kubeadm = (kind: string, fields: object): string =>
  stream({ apiVersion: 'kubeadm.k8s.io/v1beta4', kind, ...fields });
const cluster = (controlPlaneEndpoint?: string, networking: object = { podSubnet: '10.244.0.0/16' }): string =>
  kubeadm('ClusterConfiguration', { kubernetesVersion: 'v1.34.3', controlPlaneEndpoint, networking });
const init = (advertiseAddress: string, bindPort?: number): string =>
  kubeadm('InitConfiguration', { localAPIEndpoint: { advertiseAddress, bindPort } });
const join = (advertiseAddress: string): string =>
  kubeadm('JoinConfiguration', { controlPlane: { localAPIEndpoint: { advertiseAddress } } });
const pod = (name: string, container: object): string =>
  stream({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'kube-system' },
    spec: { containers: [container] },
  });
const apiServer = (address: string): string =>
  pod('kube-apiserver', { command: ['kube-apiserver', `--advertise-address=${address}`] });
const kubeVip = (address: string, enabled = 'true'): string =>
  pod('kube-vip', {
    image: 'kube-vip:v0.8.0',
    env: [
      { name: 'cp_enable', value: enabled },
      { name: 'address', value: address },
    ],
  });

const vrrp = (priority: number, more = '', addresses = '10.7.0.5/24'): string => `vrrp_script alive {
  script "/bin/true"
}
vrrp_instance api {
  interface eth0
  virtual_router_id 77
  priority ${priority}
  virtual_ipaddress {
    ${addresses}
  }
  track_script { alive }
  ${more}
}
`;
const unicast = (own: number, peer: number): string => `unicast_src_ip 10.7.0.${own}\nunicast_peer { 10.7.0.${peer} }`;

const BALANCED = { 'haproxy.cfg': HAPROXY, 'lb1.conf': vrrp(110) };
const NODES = stream(...MASTER_NODES);
const ON_6443 = HAPROXY.replace(':8443', ':6443');
const deckhouse = (...addresses: readonly string[]): string =>
  stream(
    INSTALL,
    staticGroup('master', addresses.length),
    ...addresses.map((one, i) => staticInstance(`m${i}`, one, 'master')),
  );

// The name of the fault, the finding, the common files, the files with the fault, and those of the twin.
const FAULTS: readonly (readonly [string, string, Texts, Texts, Texts])[] = [
  [
    'the endpoint is a server of haproxy',
    'warning KV9020 k.yaml',
    BALANCED,
    { 'k.yaml': cluster('10.7.0.10:6443') },
    { 'k.yaml': cluster('10.7.0.5:8443') },
  ],
  [
    'the endpoint is one of three Nodes',
    'warning KV9020 k.yaml',
    { 'k.yaml': cluster('10.7.0.10') },
    { 'n.yaml': NODES },
    { 'n.yaml': stream(MASTER_NODES[0]!) },
  ],
  [
    'the endpoint is a keepalived host',
    'warning KV9020 k.yaml',
    { 'lb1.conf': vrrp(110, unicast(2, 3)) },
    { 'k.yaml': cluster('10.7.0.2:8443') },
    { 'k.yaml': cluster('10.7.0.5:8443') },
  ],
  [
    'haproxy does not bind the port',
    'warning KV9021 k.yaml',
    BALANCED,
    { 'k.yaml': cluster('10.7.0.5') },
    { 'k.yaml': cluster('10.7.0.5'), 'haproxy.cfg': ON_6443 },
  ],
  [
    'haproxy binds only loopback',
    'warning KV9021 k.yaml',
    { ...BALANCED, 'k.yaml': cluster('10.7.0.5:8443') },
    { 'haproxy.cfg': HAPROXY.replace(':8443', '127.0.0.1:8443') },
    { 'haproxy.cfg': HAPROXY.replace(':8443', '10.7.0.5:8443') },
  ],
  [
    'three servers have no endpoint',
    'warning KV9022 k.yaml',
    BALANCED,
    { 'k.yaml': cluster() },
    { 'k.yaml': cluster('api.example.com:8443') },
  ],
  [
    'a master joins without an endpoint',
    'warning KV9022 k.yaml',
    { 'k.yaml': cluster(), 'i.yaml': init('10.7.0.10') },
    { 'j.yaml': join('10.7.0.11') },
    { 'j.yaml': stream(nodeObject('a', '10.8.0.10', MASTER_ROLE)) },
  ],
  [
    'the virtual address is advertised',
    'warning KV9023 i.yaml',
    BALANCED,
    { 'i.yaml': init('10.7.0.5') },
    { 'i.yaml': init('10.7.0.10') },
  ],
  [
    "a static Pod advertises kube-vip's address",
    'warning KV9023 p.yaml',
    { 'v.yaml': kubeVip('10.7.0.5') },
    { 'p.yaml': apiServer('10.7.0.5') },
    { 'p.yaml': apiServer('10.7.0.10') },
  ],
  [
    'the masters are in the Pod network',
    'warning KV9024 k.yaml',
    BALANCED,
    { 'k.yaml': cluster('api', { podSubnet: '10.7.0.0/16' }) },
    { 'k.yaml': cluster('api', { podSubnet: '10.8.0.0/16' }) },
  ],
  [
    'a Node is in the default Service network',
    'warning KV9024 k.yaml',
    { 'n.yaml': stream(nodeObject('a', '10.100.0.1', {})) },
    { 'k.yaml': cluster('api') },
    { 'k.yaml': cluster('api', { serviceSubnet: '10.96.0.0/16' }) },
  ],
  [
    "the virtual address is in Deckhouse's Pod network",
    'warning KV9024 d.yaml',
    { 'd.yaml': stream(INSTALL) },
    { 'lb1.conf': vrrp(110, '', '10.244.0.5') },
    { 'lb1.conf': vrrp(110) },
  ],
  [
    'a StaticInstance is in the Pod network',
    'error KV3510 d.yaml',
    {},
    { 'd.yaml': deckhouse('10.244.0.10') },
    { 'd.yaml': deckhouse('10.7.0.10') },
  ],
  [
    'haproxy binds 6443 where keepalived runs on the masters',
    'warning KV9025 haproxy.cfg',
    { 'haproxy.cfg': ON_6443 },
    { 'lb1.conf': vrrp(110, unicast(10, 11)) },
    { 'lb1.conf': vrrp(110, unicast(2, 3)) },
  ],
  [
    'haproxy binds 6443 as a static Pod',
    'warning KV9025 haproxy.cfg',
    { 'p.yaml': pod('haproxy', {}) },
    { 'haproxy.cfg': ON_6443 },
    { 'haproxy.cfg': HAPROXY },
  ],
  [
    'a master is missing in haproxy',
    'warning KV9026 haproxy.cfg',
    { 'n.yaml': NODES },
    { 'haproxy.cfg': HAPROXY.replace(/.*cp-2.*\n/, '') },
    BALANCED,
  ],
  [
    'a StaticInstance of a master is missing in haproxy',
    'warning KV9026 haproxy.cfg',
    BALANCED,
    { 'd.yaml': deckhouse('10.7.0.11', '10.7.0.13') },
    { 'd.yaml': deckhouse('10.7.0.11', '10.7.0.12') },
  ],
  [
    'a server is not a master',
    'warning KV9026 haproxy.cfg',
    { 'haproxy.cfg': `${HAPROXY}  server old 10.7.0.13:6443\n` },
    { 'n.yaml': NODES },
    { 'i.yaml': init('10.7.0.10') },
  ],
  [
    'a server has another port',
    'warning KV9026 haproxy.cfg',
    BALANCED,
    { 'i.yaml': init('10.7.0.10', 6444) },
    { 'i.yaml': init('10.7.0.10', 6443) },
  ],
  [
    "the endpoint is not keepalived's address",
    'warning KV9027 k.yaml',
    BALANCED,
    { 'k.yaml': cluster('10.7.0.6:8443') },
    { 'k.yaml': cluster('192.0.2.6:8443') },
  ],
  [
    "the endpoint is not kube-vip's address",
    'warning KV9027 k.yaml',
    { 'k.yaml': cluster('10.7.0.6') },
    { 'v.yaml': kubeVip('10.7.0.5') },
    { 'v.yaml': kubeVip('10.7.0.5', 'false') },
  ],
  [
    'the master has a wrong peer',
    'error KV6151 lb1.conf',
    { 'lb2.conf': vrrp(100, unicast(3, 2)) },
    { 'lb1.conf': vrrp(110, unicast(2, 30)) },
    { 'lb1.conf': vrrp(110, unicast(2, 3)) },
  ],
  [
    'the backup has a wrong peer',
    'warning KV6111 lb2.conf',
    { 'lb1.conf': vrrp(110, unicast(2, 3)) },
    { 'lb2.conf': vrrp(100, unicast(3, 20)) },
    { 'lb2.conf': vrrp(100, unicast(3, 2)) },
  ],
  [
    'only one host uses unicast',
    'error KV6151 lb2.conf',
    BALANCED,
    { 'lb2.conf': vrrp(100, unicast(3, 2)) },
    { 'lb2.conf': vrrp(100) },
  ],
  [
    'the intervals differ',
    'error KV6151 lb2.conf',
    { 'lb1.conf': vrrp(110) },
    { 'lb2.conf': vrrp(100, 'advert_int 3') },
    { 'lb1.conf': vrrp(110, 'version 3'), 'lb2.conf': vrrp(100, 'version 3\nadvert_int 3') },
  ],
  [
    'the VRRP versions differ',
    'error KV6151 lb2.conf',
    BALANCED,
    { 'lb2.conf': vrrp(100, 'version 3') },
    { 'lb2.conf': vrrp(100, 'version 2') },
  ],
  [
    'the virtual addresses differ',
    'warning KV6119 lb2.conf',
    BALANCED,
    { 'lb2.conf': vrrp(100, '', '10.7.0.6/24') },
    { 'lb2.conf': vrrp(100, '', '10.7.0.6/24').replace('77', '78') },
  ],
  [
    'one host has a second virtual address',
    'warning KV6119 lb2.conf',
    BALANCED,
    { 'lb2.conf': vrrp(100, '', '10.7.0.5\n10.7.0.6') },
    { 'lb2.conf': vrrp(100, '', '10.7.0.5') },
  ],
];

it.each(FAULTS)('%s: %s', (_, expected, common, faulty, sound) => {
  expect(findings({ ...common, ...faulty })).toEqual([expected]);
  expect(findings({ ...common, ...sound })).toEqual([]);
});

it.each<readonly [string, Texts]>([
  ['a DNS name as the endpoint', { ...BALANCED, 'k.yaml': cluster('api.example.com:443') }],
  ['DNS names as servers', { 'n.yaml': NODES, 'haproxy.cfg': HAPROXY.replace('10.7.0.12', 'cp-2.example.com') }],
  ['servers in another network', { 'n.yaml': NODES, 'haproxy.cfg': HAPROXY.replaceAll('10.7.', '10.8.') }],
  [
    'an endpoint that takes its port from bindPort',
    { 'k.yaml': cluster('10.7.0.5'), 'i.yaml': init('0.0.0.0', 8443), ...BALANCED },
  ],
  [
    'a second backend on the masters',
    {
      'i.yaml': init('10.7.0.10'),
      'a.cfg':
        HAPROXY + HAPROXY.slice(HAPROXY.lastIndexOf('backend')).replace('api', 'masters').replaceAll('6443', '443'),
    },
  ],
  ['two kubeadm clusters', { ...BALANCED, 'a.yaml': cluster('10.7.0.10'), 'b.yaml': cluster('10.7.0.5:8443') }],
  [
    'an haproxy for two clusters',
    { 'k.yaml': cluster(), 'a.cfg': HAPROXY, 'b.cfg': HAPROXY.replaceAll('10.7.', '10.8.') },
  ],
  [
    'a port in a variable',
    { ...BALANCED, 'k.yaml': cluster('10.7.0.5'), 'haproxy.cfg': HAPROXY.replace(':8443', '":${PORT}"') },
  ],
  [
    'peers without a source address',
    { 'a.conf': vrrp(110, 'unicast_peer { 10.7.0.3 }'), 'b.conf': vrrp(100, 'unicast_peer { 10.7.0.2 }') },
  ],
])('draws no conclusion from %s', (_, files) => {
  expect(findings(files)).toEqual([]);
});
