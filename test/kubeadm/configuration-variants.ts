/** Changes of a valid kubeadm file: some that kubeadm rejects, and some that it accepts. */
import { stream } from '../existing/samples';

/** A path that starts with a document, and its new value. `before` and `after` add text to the file. */
export type Variant = readonly [path: string, value: unknown];

const apiVersion = 'kubeadm.k8s.io/v1beta4';
const TOKEN = 'abcdef.0123456789abcdef';
const FILES = { caFile: '/a/ca.crt', certFile: '/a/client.crt', keyFile: '/a/client.key' };
const endpoints = ['https://10.0.0.21:2379'];
const DISCOVERY = { token: TOKEN, apiServerEndpoint: '10.0.0.5:6443', caCertHashes: [`sha256:${'0'.repeat(64)}`] };

/** The text of a file. It names the version and the address, which kubeadm would otherwise look up. */
export function fileWith(variants: readonly Variant[]): string {
  const node = (): object => ({ name: 'm1', criSocket: 'unix:///none' });
  const root: Record<string, any> = {
    cluster: { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: 'v1.34.3' },
    init: { apiVersion, kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: '10.0.0.11' } },
    join: { apiVersion, kind: 'JoinConfiguration', discovery: { bootstrapToken: { ...DISCOVERY } } },
    kubelet: { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' },
    proxy: { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration' },
  };
  [root.init.nodeRegistration, root.join.nodeRegistration] = [node(), node()];
  for (const [path, value] of variants) {
    const keys = path.split('.');
    keys.slice(0, -1).reduce((parent, key) => (parent[key] ??= {}), root)[keys.at(-1)!] = JSON.parse(
      JSON.stringify(value),
    );
  }
  const { before = '', after = '', ...documents } = root;
  return `${before}${stream(...Object.values(documents))}${after}`;
}

function variantsOf(table: Readonly<Record<string, readonly unknown[]>>): readonly Variant[] {
  return Object.entries(table).flatMap(([path, values]) => values.map((value) => [path, value] as const));
}

export const FAULTS = variantsOf({
  before: ['# The first master.\n---\n'],
  after: ['---\n# The end.\n', `---\napiVersion: ${apiVersion}\nkind: InitConfiguration\n`],
  'cluster.controlPlaneEndpoint': ['https://10.0.0.5:6443', '10.0.0.5:70000', 'API.example.org', 'a_b:6443', 'a:b'],
  'cluster.kubernetesVersion': ['1.34', 'v1.34.x'],
  'cluster.imageRepository': ['https://registry.example.org', 'registry.example.org/K8s'],
  'cluster.certificatesDir': ['pki'],
  'cluster.nodeRegistration': [{}],
  'cluster.encryptionAlgorithm': ['RSA-1024'],
  'cluster.certificateValidityPeriod': ['1y'],
  'cluster.featureGates': [{ Nope: true }],
  'cluster.netwroking': [{}],
  'cluster.apiServer.certSANs': [['api.example.org:6443'], ['10.0.0.0/24']],
  'cluster.apiServer.extraArgs': [{ v: '4' }, [{ name: '', value: '4' }]],
  'cluster.networking.dnsDomain': ['cluster_local'],
  'cluster.networking.podSubnet': [
    ...['10.244.0.0', '10.244.0.300/16', '10.244.0.0/33', '10.244.0.0/25'],
    ...['10.244.0.0/16,10.245.0.0/16', '10.244.0.0/16,fd00::/32', 'fd00::/72'],
  ],
  'cluster.networking.serviceSubnet': ['10.0.0.0/11', '10.96.0.0/30', '10.96.0.0/16,fd01::/64'],
  'cluster.etcd': [
    { local: { dataDir: 'etcd' } },
    { local: { serverCertSANs: ['a b'] } },
    { local: { peerCertSANs: ['a:2380'] } },
    { external: { endpoints: ['10.0.0.21:2379'] } },
    { external: { endpoints: ['http://10.0.0.21:2379'], ...FILES } },
    { external: { endpoints, ...FILES, keyFile: '' } },
    { external: { endpoints, ...FILES, caFile: '' } },
    { external: { endpoints, ...FILES, caFile: 'ca.crt' } },
    { external: { endpoints, ...FILES }, local: { dataDir: '/var/lib/etcd' } },
  ],
  'init.localAPIEndpoint.advertiseAddress': ['m1.example.org', '10.0.0.11:6443', '10.0.0.300', '127.0.0.1'],
  'init.localAPIEndpoint.bindPort': [70000, '6443'],
  'init.nodeRegistration.name': ['Master_1'],
  'init.nodeRegistration.imagePullPolicy': ['Sometimes'],
  'init.nodeRegistration.taints': ['none'],
  'init.certificateKey': ['abc'],
  'init.timeouts': [{ kubeletHealthCheck: '4 minutes' }, { kubelet: '4m' }],
  'init.patches': ['/etc/patches'],
  'init.bootstrapTokens': [
    [{ token: 'abc' }],
    [{ token: TOKEN, usages: ['all'] }],
    [{ token: TOKEN, groups: ['admins'] }],
    [{ token: TOKEN, ttl: '1d' }],
    [{ token: TOKEN, ttl: '1h', expires: '2030-01-01T00:00:00Z' }],
  ],
  'join.caCertPath': ['ca.crt'],
  'join.discovery': [
    {},
    { bootstrapToken: { ...DISCOVERY, token: 'abc' } },
    { bootstrapToken: { ...DISCOVERY, caCertHashes: [] } },
    { bootstrapToken: { ...DISCOVERY, apiServerEndpoint: '10.0.0.5' } },
    { bootstrapToken: { ...DISCOVERY, apiServerEndpoint: '' } },
    { bootstrapToken: { ...DISCOVERY, tokn: '' } },
  ],
  'kubelet.apiVersion': ['kubelet.config.k8s.io/v1'],
  'kubelet.maxPods': ['many'],
  'proxy.apiVersion': ['kubeproxy.config.k8s.io/v1'],
});

export const VALID = variantsOf({
  before: ['---\n', '# The first master.\n', '---\n# The first master.\n'],
  after: ['# The end.\n', '---\n'],
  'cluster.controlPlaneEndpoint': ['api.example.org', '10.0.0.5:8443', '[fd00::5]:6443', 'fd00::5', 'api:', ''],
  'cluster.kubernetesVersion': ['1.34.3', 'v1.34.0-rc.1', 'v1.34.3+vendor.1'],
  'cluster.imageRepository': ['registry.example.org:5000/a/k8s', 'Registry.example.org', 'k8s'],
  'cluster.certificatesDir': ['/etc/kubernetes/ssl/'],
  'cluster.certificateValidityPeriod': ['1.5h', '8760h0m0s'],
  'cluster.apiServer.certSANs': [
    ['Api.example.org', '*.example.org', 'localhost', 'fd00::5', '::ffff:10.0.0.5'],
    ['a'.repeat(70)],
  ],
  'cluster.apiServer.extraArgs': [[{ name: 'v', value: '' }], [{ name: 'profiling' }]],
  'cluster.networking.podSubnet': ['10.244.0.1/16', '10.244.0.0/16,fd00::/56', 'fd00::/48'],
  'cluster.networking.serviceSubnet': ['10.96.0.0/28', 'fd01::/108,10.96.0.0/16'],
  'cluster.etcd': [
    { local: { dataDir: '/data/etcd', serverCertSANs: ['etcd'] } },
    { external: { endpoints, ...FILES } },
    { external: { endpoints: [] } },
    { external: { endpoints: ['http://10.0.0.21:2379'] } },
  ],
  'init.localAPIEndpoint.bindPort': [0, 443],
  'init.nodeRegistration.name': ['m1.example.org'],
  'init.nodeRegistration.criSocket': ['/run/none.sock', 'other:///none'],
  'init.nodeRegistration.taints': [[], [{ key: 'a', effect: 'NoSchedule' }]],
  'init.certificateKey': ['aB'.repeat(32)],
  'init.timeouts': [{ kubeletHealthCheck: '4m0s' }],
  'init.patches': [{ directory: '/etc/patches' }],
  'init.bootstrapTokens': [[{ token: TOKEN, ttl: '0', usages: ['signing', 'authentication'] }], [{ ttl: '24h' }]],
  'join.discovery': [{ bootstrapToken: { ...DISCOVERY, caCertHashes: [], unsafeSkipCAVerification: true } }],
  'proxy.mode': ['ipvs'],
});
