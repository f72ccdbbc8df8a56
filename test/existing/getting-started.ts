/** Files of our own, in the shapes that Deckhouse's getting-started guides have once their blanks are filled in. */
import { generateKeyPairSync } from 'node:crypto';

import { base64, PEM } from '../deckhouse/keys';
import type { Files } from './samples';
import { d8, moduleConfig, staticInstance, stream } from './samples';

const SSH_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGb0mY8ykQ0kq3n0lq1S5m9d3vXoQ1o1yJm0h0e5bq9Z ops@example.com';
const config = (kind: string, fields: object) => ({ apiVersion: 'deckhouse.io/v1', kind, ...fields });
const enabled = (name: string, version: number, settings: object) =>
  moduleConfig(name, { version, enabled: true, settings });
const cluster = (fields: object) =>
  config('ClusterConfiguration', {
    podSubnetCIDR: '10.111.0.0/16',
    serviceSubnetCIDR: '10.222.0.0/16',
    kubernetesVersion: 'Automatic',
    clusterDomain: 'cluster.local',
    ...fields,
  });

const MODULES = [
  enabled('deckhouse', 1, { bundle: 'Default', releaseChannel: 'Stable', logLevel: 'Info' }),
  moduleConfig('global', { version: 2, settings: { modules: { publicDomainTemplate: '%s.shop.example.com' } } }),
  enabled('user-authn', 2, {
    controlPlaneConfigurator: { dexCAMode: 'DoNotNeed' },
    publishAPI: { enabled: true, https: { mode: 'Global', global: { kubeconfigGeneratorMasterCA: '' } } },
  }),
];

const access = (controller: object) => [
  d8('v1', 'IngressNginxController', 'nginx', { ingressClass: 'nginx', ...controller }),
  d8('v1', 'ClusterAuthorizationRule', 'admin', {
    subjects: [{ kind: 'User', name: 'admin@example.com' }],
    accessLevel: 'SuperAdmin',
    portForwarding: true,
  }),
  d8('v1', 'User', 'admin', { email: 'admin@example.com', password: base64(`$2y$10$${'a1B'.repeat(17)}ab`) }),
];

const STATIC = [
  ...MODULES,
  enabled('cni-cilium', 1, { tunnelMode: 'VXLAN' }),
  config('StaticClusterConfiguration', { internalNetworkCIDRs: ['10.7.0.0/24'] }),
];
const older = (instance: object) => ({ ...instance, apiVersion: 'deckhouse.io/v1alpha1' });
const group = (name: string, count: number) =>
  d8('v1', 'NodeGroup', name, {
    nodeType: 'Static',
    staticInstances: { count, labelSelector: { matchLabels: { role: name } } },
  });
const HOSTS = [
  group('master', 2),
  group('worker', 1),
  older(staticInstance('cp-1', '10.7.0.11', 'master')),
  older(staticInstance('cp-2', '10.7.0.12', 'master')),
  older(staticInstance('worker-0', '10.7.0.20', 'worker')),
  d8('v1alpha1', 'SSHCredentials', 'nodes', { user: 'caps', privateSSHKey: base64(PEM) }),
  ...access({
    inlet: 'HostPort',
    hostPort: { httpPort: 80, httpsPort: 443 },
    nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
    tolerations: [{ effect: 'NoSchedule', key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }],
  }),
];
const PROXY = 'http://proxy.example.com:3128';
const LOGIN = { auths: { 'registry.example.com': { auth: base64('robot:made-up') } } };

/** Static clusters. Their masters are 10.7.0.10 to 10.7.0.12. */
export const STATIC_SETS: Readonly<Record<string, Files>> = {
  'bare metal': {
    'config.yml': stream(cluster({ clusterType: 'Static' }), ...STATIC),
    'resources.yml': stream(...HOSTS),
  },
  'a closed network': {
    'config.yml': stream(
      cluster({ clusterType: 'Static', proxy: { httpProxy: PROXY, httpsProxy: PROXY, noProxy: ['10.7.0.0/24'] } }),
      config('InitConfiguration', {
        deckhouse: {
          imagesRepo: 'registry.example.com/deckhouse/ee',
          registryDockerCfg: base64(JSON.stringify(LOGIN)),
          registryScheme: 'HTTPS',
        },
      }),
      ...STATIC,
    ),
    'resources.yml': stream(...HOSTS),
  },
};

const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const private_key = privateKey.export({ type: 'pkcs8', format: 'pem' });
const masters = (instanceClass: object, more: object = {}) => ({
  masterNodeGroup: { replicas: 1, instanceClass, ...more },
});
const login = { username: 'ops', password: 'made up #4' };
const openStackLike = {
  layout: 'Standard',
  standard: { internalNetworkCIDR: '192.168.198.0/24' },
  ...masters({ flavorName: 'm1.large', imageName: 'debian-12' }, { volumeTypeMap: { 'zone-a': 'ssd' } }),
};

// The provider, the beginning of its kinds, its configuration, and the instance class of its workers.
const CLOUDS: readonly (readonly [string, string, object, object])[] = [
  [
    'AWS',
    'AWS',
    {
      layout: 'WithoutNAT',
      provider: { providerAccessKeyId: 'MADEUPID', providerSecretAccessKey: 'made/up+key', region: 'eu-central-1' },
      ...masters({ instanceType: 'c5.xlarge', ami: 'ami-0123456789abcdef0', diskSizeGb: 50 }),
      vpcNetworkCIDR: '10.241.0.0/16',
      nodeNetworkCIDR: '10.241.32.0/20',
    },
    { instanceType: 'c5.xlarge' },
  ],
  [
    'Azure',
    'Azure',
    {
      layout: 'Standard',
      provider: { subscriptionId: 'a', clientId: 'b', clientSecret: '*made~up', tenantId: 'c', location: 'westeurope' },
      ...masters({ machineSize: 'Standard_D4ds_v4', urn: 'Debian:debian-12:12:latest', enableExternalIP: true }),
      vNetCIDR: '10.50.0.0/16',
      subnetCIDR: '10.50.0.0/24',
    },
    { machineSize: 'Standard_F4' },
  ],
  [
    'GCP',
    'GCP',
    {
      layout: 'WithoutNAT',
      sshPublicKey: undefined,
      sshKey: SSH_KEY,
      provider: {
        region: 'europe-west3',
        serviceAccountJSON: JSON.stringify({ type: 'service_account', private_key }, null, 2),
      },
      ...masters({ machineType: 'n1-standard-4', image: 'projects/debian-cloud/global/images/debian-12' }),
      subnetworkCIDR: '10.0.0.0/24',
    },
    { machineType: 'n1-standard-4' },
  ],
  [
    'Yandex',
    'Yandex',
    {
      layout: 'WithoutNAT',
      provider: {
        cloudID: 'b1g00000000000000001',
        folderID: 'b1g00000000000000002',
        serviceAccountJSON: JSON.stringify({ id: 'aje1', service_account_id: 'aje2', private_key }, null, 2),
      },
      ...masters({ cores: 4, memory: 8192, imageID: 'fd800000000000000001', externalIPAddresses: ['Auto'] }),
      nodeNetworkCIDR: '10.241.32.0/20',
    },
    { cores: 4, memory: 8192, diskSizeGB: 30 },
  ],
  [
    'DVP',
    'DVP',
    {
      layout: 'Standard',
      provider: {
        kubeconfigDataBase64: base64('kind: Config\nusers: [{ name: a, user: { token: made-up } }]'),
        namespace: 'shop',
      },
      ...masters({
        virtualMachine: { cpu: { cores: 4 }, memory: { size: '8Gi' }, virtualMachineClassName: 'generic' },
        rootDisk: { size: '50Gi', image: { kind: 'ClusterVirtualImage', name: 'debian-12' } },
        etcdDisk: { size: '15Gi' },
      }),
    },
    { virtualMachine: { cpu: { cores: 4 }, memory: { size: '8Gi' } } },
  ],
  [
    'OpenStack',
    'OpenStack',
    { ...openStackLike, provider: { authURL: 'https://example.com/v3', ...login } },
    { flavorName: 'm1.large' },
  ],
  [
    'Huaweicloud',
    'HuaweiCloud',
    { ...openStackLike, provider: { accessKey: 'MADEUP', secretKey: '123456' } },
    { flavorName: 's7n.xlarge.2' },
  ],
  [
    'vSphere',
    'Vsphere',
    {
      layout: 'Standard',
      provider: { server: 'vcenter.example.com', ...login, insecure: true },
      ...masters({ numCPUs: 4, memory: 8192, template: 'images/debian-12', mainNetwork: 'k8s' }),
      zones: ['zone-a'],
      internalNetworkCIDR: '192.168.199.0/24',
    },
    { numCPUs: 4, memory: 8192 },
  ],
  [
    'VCD',
    'VCD',
    {
      layout: 'Standard',
      provider: { server: 'https://vcd.example.com', ...login },
      ...masters({ sizingPolicy: '4cpu8mem', template: 'images/debian-12', mainNetworkIPAddresses: ['192.168.199.2'] }),
      internalNetworkCIDR: '192.168.199.0/24',
    },
    { sizingPolicy: '4cpu8mem' },
  ],
  [
    'Zvirt',
    'Zvirt',
    {
      layout: 'Standard',
      provider: { server: 'https://zvirt.example.com/api', ...login },
      ...masters({ numCPUs: 4, memory: 8192, template: 'debian-12' }),
    },
    { numCPUs: 4, memory: 8192 },
  ],
  [
    'Dynamix',
    'Dynamix',
    {
      layout: 'StandardWithInternalNetwork',
      provider: { controllerUrl: 'https://example.com', appId: 'shop', appSecret: 'made-up' },
      ...masters({ numCPUs: 4, memory: 8192, imageName: 'debian-12' }),
      nodeNetworkCIDR: '10.241.32.0/24',
    },
    { numCPUs: 4, memory: 8192 },
  ],
];

/** One cluster in each cloud of dhctl. */
export const CLOUD_SETS: Readonly<Record<string, Files>> = Object.fromEntries(
  CLOUDS.map(([provider, name, fields, workers]) => [
    provider,
    {
      'config.yml': stream(
        cluster({ clusterType: 'Cloud', cloud: { provider, prefix: 'shop' } }),
        ...MODULES,
        JSON.parse(JSON.stringify(config(`${name}ClusterConfiguration`, { sshPublicKey: SSH_KEY, ...fields }))),
        d8('v1', 'NodeGroup', 'worker', {
          nodeType: 'CloudEphemeral',
          cloudInstances: {
            classReference: { kind: `${name}InstanceClass`, name: 'worker' },
            minPerZone: 1,
            maxPerZone: 1,
          },
          disruptions: { approvalMode: 'Automatic' },
        }),
        d8('v1', `${name}InstanceClass`, 'worker', workers),
        ...access({ inlet: 'LoadBalancer', nodeSelector: { 'node.deckhouse.io/group': 'worker' } }),
      ),
    },
  ]),
);
