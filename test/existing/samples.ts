import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { dump } from 'js-yaml';

/** Files by their paths. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Writes files below a folder, and returns the folder. */
export function put(folder: string, files: Files): string {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** Objects as the documents of one file. */
export const stream = (...objects: readonly object[]): string => objects.map((one) => dump(one)).join('---\n');

/** An object of Deckhouse. */
export const d8 = (version: string, kind: string, name: string, spec: object, metadata: object = {}) => ({
  apiVersion: `deckhouse.io/${version}`,
  kind,
  metadata: { name, ...metadata },
  spec,
});

export const moduleConfig = (name: string, spec: object, metadata?: object) =>
  d8('v1alpha1', 'ModuleConfig', name, spec, metadata);

export const staticInstance = (name: string, address: string, role: string, credentials = 'nodes') =>
  d8(
    'v1alpha2',
    'StaticInstance',
    name,
    { address, credentialsRef: { kind: 'SSHCredentials', name: credentials } },
    { labels: { role } },
  );

export const staticGroup = (name: string, count: number, more: object = {}) =>
  d8('v1', 'NodeGroup', name, {
    nodeType: 'Static',
    staticInstances: { count, labelSelector: { matchLabels: { role: name } } },
    ...more,
  });

export const systemSecret = (name: string, key: string, content: string) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name, namespace: 'kube-system' },
  data: { [key]: Buffer.from(content).toString('base64') },
});

export const MASTER_ROLE = { 'node-role.kubernetes.io/control-plane': '', 'node-role.kubernetes.io/master': '' };

export const nodeObject = (name: string, address: string, labels: object) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels },
  status: { addresses: [{ type: 'InternalIP', address }] },
});

export const MASTER_NODES = [0, 1, 2].map((i) => nodeObject(`cp-${i}`, `10.7.0.1${i}`, MASTER_ROLE));

export const POLICY =
  'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n# Everything.\n- level: Metadata\nomitStages: [RequestReceived]\n';

export const GROUP =
  'apiVersion: deckhouse.io/v1\nkind: NodeGroup\nmetadata:\n  name: web\nspec:\n  nodeType: Static\n';

export const INSTALL = {
  apiVersion: 'deckhouse.io/v1',
  kind: 'ClusterConfiguration',
  clusterType: 'Static',
  podSubnetCIDR: '10.244.0.0/16',
  serviceSubnetCIDR: '10.96.0.0/16',
  podSubnetNodeCIDRPrefix: '23',
  kubernetesVersion: '1.32',
  clusterDomain: 'cluster.local',
};

/** The objects of a static cluster. Deckhouse has set up two of its masters. */
export const PLATFORM = [
  moduleConfig('global', { version: 2, settings: { modules: { publicDomainTemplate: '%s.example.com' } } }),
  moduleConfig('control-plane-manager', {
    enabled: true,
    version: 2,
    settings: { apiserver: { auditPolicyEnabled: true } },
  }),
  moduleConfig(
    'cni-cilium',
    { enabled: true, version: 1, settings: { tunnelMode: 'VXLAN' } },
    { annotations: { 'example.com/owner': 'net' } },
  ),
  moduleConfig('upmeter', { enabled: false }),
  staticGroup('master', 2, {
    disruptions: { approvalMode: 'Manual' },
    nodeTemplate: {
      labels: MASTER_ROLE,
      taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
    },
  }),
  staticInstance('cp-1', '10.7.0.11', 'master'),
  staticInstance('cp-2', '10.7.0.12', 'master'),
  staticGroup('web', 1, { kubelet: { maxPods: 100 } }),
  staticInstance('web-0', '10.7.0.20', 'web'),
  systemSecret('audit-policy', 'audit-policy.yaml', POLICY),
];

export const KUBEADM = `apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
kubernetesVersion: v1.34.1
controlPlaneEndpoint: api.example.com:6443
networking:
  podSubnet: 10.244.0.0/16
apiServer:
  extraArgs:
    audit-policy-file: /etc/audit/policy.yaml
    event-ttl: 2h
  extraVolumes:
  - { name: audit, hostPath: /etc/audit, mountPath: /etc/audit }
`;

export const HAPROXY = `defaults
  mode tcp
  timeout connect 5000
  timeout client 1h # watches
  timeout server 1h
frontend clients
  bind :8443
  default_backend api
backend api
  option httpchk GET /readyz
  http-check expect status 200
  default-server check check-ssl ca-file /etc/ssl/certs/ca-certificates.crt verify required
  server cp-0 10.7.0.10:6443
  server cp-1 10.7.0.11:6443
  server cp-2 10.7.0.12:6443
`;

export const KEEPALIVED = `vrrp_script alive {
  script "/bin/true"
  weight -20
}
vrrp_instance api
{
  interface eth0 ! the first one
  virtual_router_id 77
  priority 110
  virtual_ipaddress { 10.7.0.5/24 }
  track_script {
    alive
  }
}
global_defs {
  enable_script_security
  script_user root
}
`;

export const withPassword = (password: string): string =>
  KEEPALIVED.replace(
    '  priority',
    `  authentication {\n    auth_type PASS\n    auth_pass ${password}\n  }\n  priority`,
  );

/** Files that kubectl and the library must both accept, or both refuse. */
export const FORMS: readonly (readonly [
  name: string,
  isRead: boolean,
  write: (yaml: string) => string | Uint8Array,
])[] = [
  ['a byte-order mark', true, (yaml) => `\ufeff${yaml}`],
  ['UTF-16', true, (yaml) => Buffer.from(`\ufeff${yaml}`, 'utf16le')],
  ['UTF-16, big-endian', true, (yaml) => Buffer.from(`\ufeff${yaml}`, 'utf16le').swap16()],
  ['Windows line ends', true, (yaml) => `---\n${yaml}`.replaceAll('\n', '\r\n')],
  ['comments and empty documents', true, (yaml) => `# one\n--- # two\n\n---\n${yaml}...\n---`],
  ['tabs after colons', true, (yaml) => yaml.replaceAll(': ', ':\t')],
  ['tabs as indentation', false, (yaml) => yaml.replaceAll('\n  ', '\n\t')],
  ['text after a separator', false, (yaml) => `--- !!map\n${yaml}`],
  ['a directive', false, (yaml) => `%YAML 1.1\n---\n${yaml}`],
];
