// An old Deckhouse release with its own registry, and a cluster with an arbiter on the LTS channel.
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, NodeGroup, NodeGroupConfiguration } from 'kvorum/deckhouse';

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
Findings.of(app).acknowledge('KV1509', 'each file is applied to its own cluster');
new MultiMasterCluster(app, 'old', {
  replicas: 1,
  distribution: new Deckhouse({
    release: DeckhouseRelease.of('1.66'),
    cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
    install: { kubernetesVersion: '1.30' },
    global: { modules: { resourcesRequests: { controlPlane: { cpu: '1500m', memory: '4Gi' } } } },
    init: {
      deckhouse: {
        imagesRepo: 'registry.example.org/deckhouse/ce',
        registryDockerCfg: SecretValue.fromEnv('REGISTRY_LOGIN'),
        registryCA: ca,
        devBranch: 'main',
        releaseChannel: 'Stable',
        bundle: 'Managed',
        logLevel: 'Debug',
      },
    },
  }),
  infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '10.0.0.10', bootstrapped: true }] }),
});
const lts = new MultiMasterCluster(app, 'lts', {
  replicas: '2+arbiter',
  distribution: new Deckhouse({
    release: DeckhouseRelease.of('1.76'),
    cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
    deckhouse: { releaseChannel: 'LTS' },
    init: {
      deckhouse: {
        imagesRepo: 'registry.example.org/deckhouse/ee',
        registryDockerCfg: SecretValue.fromEnv('REGISTRY_LOGIN'),
        registryScheme: 'HTTP',
      },
    },
    controlPlaneManager: {
      apiserver: { publishAPI: { loadBalancer: { enabled: true, annotations: { team: 'platform' }, sourceRanges: ['10.0.0.0/8'], port: 6443 } } },
    },
    audit: { output: 'Stdout' },
  }),
  infrastructure: new ExistingHosts({
    masters: [0, 1].map((i) => ({ name: `master-${i}`, address: `10.0.1.1${i}`, bootstrapped: i === 0 })),
    arbiter: { name: 'arbiter-0', address: '10.0.1.12' },
    ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') },
  }),
});
// Custom containerd settings are an obstacle to a change of the runtime, which the lock records.
new NodeGroup(lts, 'mirrored', { metadata: { name: 'mirrored' }, spec: { nodeType: 'Static', cri: { type: 'Containerd' } } });
new NodeGroupConfiguration(lts, 'mirror', {
  metadata: { name: 'mirror.sh' },
  spec: { weight: 31, bundles: ['*'], nodeGroups: ['mirrored'], content: 'touch /etc/containerd/conf.d/mirror.toml\n' },
});
app.synth();
