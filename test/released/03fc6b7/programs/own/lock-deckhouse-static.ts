// Deckhouse on existing hosts: the tracked options of the installation, the modules and the node groups.
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, NodeGroup } from 'kvorum/deckhouse';

const ca = `-----BEGIN CERTIFICATE-----
MIIBgDCCASegAwIBAgIUBJwXHm/gMUi3AZ3qEg2jHwnjgBIwCgYIKoZIzj0EAwIw
FTETMBEGA1UEAwwKZXhhbXBsZS1jYTAgFw0yNjEyMjYwMzQyMDNaGA8yMTI2MTIw
MjAzNDIwM1owFTETMBEGA1UEAwwKZXhhbXBsZS1jYTBZMBMGByqGSM49AgEGCCqG
SM49AwEHA0IABHou+1Krm0XRFEjBOtz0ItR7DB0DsaE2ekRlm7AYTX9FNbMHVdsp
3vcMQkmuDGH5H/hwmjveHbyqVK5ApLDEg+ajUzBRMB0GA1UdDgQWBBTRwXNarI6N
zPgE3c484cT9S8ANKDAfBgNVHSMEGDAWgBTRwXNarI6NzPgE3c484cT9S8ANKDAP
BgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIAOXdcfInlKUSKC8HaTc
dZmG6ODxSfQdXuszrxMGTM4MAiArF520CKRd1oYiYTpHRpdMMP5zWof5Lx/tFPNp
ChV4Eg==
-----END CERTIFICATE-----
`;

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({
    release: DeckhouseRelease.of('1.78'),
    cni: Cni.flannel({ podNetworkMode: 'VXLAN' }),
    internalNetworkCIDRs: ['10.0.0.0/24'],
    install: {
      podSubnetCIDR: '10.112.0.0/16',
      serviceSubnetCIDR: '10.223.0.0/16',
      podSubnetNodeCIDRPrefix: '23',
      clusterDomain: 'prod.local',
      defaultCRI: 'ContainerdV2',
      encryptionAlgorithm: 'RSA-4096',
      proxy: { httpProxy: 'http://proxy.example.org:3128', httpsProxy: 'http://proxy.example.org:3128', noProxy: ['10.0.0.0/24'] },
    },
    deckhouse: { bundle: 'Managed' },
    nodeManager: { instancePrefix: 'prod' },
    controlPlaneManager: {
      apiserver: {
        serviceAccount: {
          issuer: 'https://api.example.org',
          additionalAPIAudiences: ['vault'],
          additionalAPIIssuers: ['https://old.example.org'],
        },
        admissionPlugins: ['AlwaysPullImages'],
        bindToWildcard: true,
        certSANs: ['api.example.org', '10.0.0.100'],
        authn: {
          oidcIssuerURL: 'https://sso.example.org',
          oidcIssuerAddress: '10.0.0.101',
          oidcCA: ca,
          webhookURL: 'https://authn.example.org',
          webhookCA: ca,
          webhookCacheTTL: '5m',
        },
        authz: { webhookURL: 'https://authz.example.org', webhookCA: ca },
        encryptionEnabled: true,
      },
      etcd: { maxDbSize: 4294967296 },
      nodeMonitorGracePeriodSeconds: 50,
      failedNodePodEvictionTimeoutSeconds: 120,
      enabledFeatureGates: ['ComponentFlagz'],
      encryptionAlgorithm: 'RSA-4096',
      resourcesRequests: { cpu: '1500m', memory: '4Gi' },
      kubernetesVersion: '1.34',
    },
    audit: { output: 'File', path: '/var/log/audit/kubernetes', builtInRules: false },
  }),
  infrastructure: new ExistingHosts({
    masters: [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}`, zone: `rack-${i}`, bootstrapped: i === 0 })),
    workers: [{ name: 'worker-0', address: '10.0.0.20' }],
    ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') },
  }),
});
const groups = {
  tuned: {
    cri: { type: 'Containerd', containerd: { maxConcurrentDownloads: 5 } },
    nodeTemplate: { taints: [{ key: 'dedicated', value: 'tuned', effect: 'NoExecute' }] },
    kubelet: {
      maxPods: 200,
      rootDir: '/data/kubelet',
      containerLogMaxSize: '100Mi',
      containerLogMaxFiles: 6,
      resourceReservation: { mode: 'Static', static: { cpu: '500m', memory: '1Gi', ephemeralStorage: '2Gi' } },
      topologyManager: { enabled: true, scope: 'Pod', policy: 'BestEffort' },
      memorySwap: { swapBehavior: 'LimitedSwap', swappiness: 10, limitedSwap: { size: '2G' } },
      seccompDefault: true,
    },
  },
  shared: {
    cri: { type: 'ContainerdV2', containerdV2: { maxConcurrentDownloads: 5 } },
    gpu: { sharing: 'TimeSlicing', timeSlicing: { partitionCount: 8 } },
  },
  sliced: {
    gpu: { sharing: 'MIG', mig: { partedConfig: 'custom', customConfigs: [{ index: 0, slices: [{ profile: '1g.5gb', count: 2 }] }] } },
  },
  unmanaged: { cri: { type: 'NotManaged', notManaged: { criSocketPath: '/run/crio/crio.sock' } } },
} as const;
for (const [name, spec] of Object.entries(groups)) {
  new NodeGroup(cluster, name, { metadata: { name }, spec: { nodeType: 'Static', ...spec } });
}
app.synth();
