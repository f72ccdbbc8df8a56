// kubeadm on existing hosts: its tracked options, with a stacked and with an external etcd.
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { BalancerPrograms, ExternalEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import { EtcdConnection } from 'kvorum/etcd';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs, TimeSync } from 'kvorum/machine';

const common = {
  kubernetesVersion: KubernetesVersion.of('1.34.3'),
  phase: 'steady',
  programs: KubernetesPrograms.inImage(),
  runtime: ContainerRuntime.crio(),
  network: ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
} as const;
const hosts = (network: string): ExistingHosts =>
  new ExistingHosts({
    os: MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true } }),
    parts: [new TimeSync({ servers: ['ntp.example.org'] })],
    masters: [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `${network}.1${i}`, zone: `rack-${i}` })),
    workers: [{ name: 'worker-0', address: `${network}.30` }],
  });

const ca = `-----BEGIN CERTIFICATE-----
MIIBizCCATGgAwIBAgIUVfeio66w185AXuM/2xu5iWu0G7gwCgYIKoZIzj0EAwIw
GjEYMBYGA1UEAwwPc3NvLmV4YW1wbGUub3JnMCAXDTI2MTIzMDAwMzYyOFoYDzIx
MjYxMjA2MDAzNjI4WjAaMRgwFgYDVQQDDA9zc28uZXhhbXBsZS5vcmcwWTATBgcq
hkjOPQIBBggqhkjOPQMBBwNCAAQbao5n6m62CXEbpLfIQykOHYqYutHk0y/gKMP2
Icz311BJZg/IG1H6VGn6ec41+fDJVDQREHWGxIQs7OP+EWZco1MwUTAdBgNVHQ4E
FgQU0ZiTb58dgnmVJ0Xvbb3q459cFY0wHwYDVR0jBBgwFoAU0ZiTb58dgnmVJ0Xv
bb3q459cFY0wDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiEAisMx
XzTzYX+BqgNAxjzNLmG4zJ0q3zSzZ4AEoqvA12UCIHtn1iLttvw2no4DOtXsUjs/
BN+TnRfP06cAv8hicSIM
-----END CERTIFICATE-----
`;

const app = new ClusterApp();
Findings.of(app).acknowledge('KV1509', 'each file is applied to its own cluster');
new MultiMasterCluster(app, 'stacked', {
  replicas: 3,
  audit: AuditPolicy.recommended(),
  distribution: new Kubeadm({
    ...common,
    secrets: ClusterSecrets.fromDirectory('secrets/stacked'),
    serviceSubnet: '10.100.0.0/16',
    dnsDomain: 'prod.local',
    kubeProxy: 'nftables',
    encryption: 'secretbox',
    drainWatches: true,
    nodeFailure: { grace: '50s', evictAfter: '2m' },
    files: [
      {
        flag: 'admission-control-config-file',
        path: '/etc/kubernetes/admission.yaml',
        content: 'apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\nplugins: []\n',
      },
      { flag: 'token-auth-file', path: '/etc/kubernetes/tokens.csv', content: SecretValue.fromEnv('TOKENS'), revision: 2 },
    ],
    extraArgs: {
      apiServer: { 'event-ttl': '2h' },
      controllerManager: { 'terminated-pod-gc-threshold': '100' },
      scheduler: { v: '2' },
      etcd: { 'snapshot-count': '5000' },
      kubelet: { v: '2' },
    },
    featureGates: { ControlPlaneKubeletLocalMode: true },
    encryptionKeyNumber: 2,
    folders: ['/etc/kubernetes/extra'],
    certSANs: ['k8s.example.org', 'api.example.com'],
    auditLog: { maxAge: 7, maxBackups: 3, maxSize: 50 },
    hardening: true,
    apiServerProxy: { url: 'http://proxy.example.org:3128', noProxy: ['.example.com'] },
    oidc: {
      issuerUrl: 'https://sso.example.org',
      clientId: 'kubernetes',
      usernameClaim: 'email',
      usernamePrefix: 'user:',
      groupsClaim: 'roles',
      groupsPrefix: 'role:',
      requiredClaims: { hd: 'example.org' },
      ca,
    },
  }),
  infrastructure: hosts('10.0.0'),
  endpoint: new NodeLocalEndpoint({ name: 'api.example.org', port: 8443, ca: Kubeadm.CA_FILE, programs: BalancerPrograms.inImage() }),
});
new MultiMasterCluster(app, 'external', {
  replicas: 3,
  etcd: { external: new EtcdConnection({ endpoints: [0, 1, 2].map((i) => `https://10.0.1.2${i}:2379`) }) },
  distribution: new Kubeadm({
    ...common,
    secrets: ClusterSecrets.fromDirectory('secrets/external'),
    kubeProxy: false,
    coreDns: false,
    imageRepository: 'registry.example.org/k8s',
    encryption: 'none',
    oidc: { issuerUrl: 'https://sso.example.org', audiences: ['cli', 'dashboard'] },
    etcdClient: { ca: SecretValue.fromEnv('CA'), certificate: SecretValue.fromEnv('CRT'), key: SecretValue.fromEnv('KEY') },
  }),
  infrastructure: hosts('10.0.1'),
  endpoint: new ExternalEndpoint({ name: 'lb.example.org', port: 6443, address: '10.0.1.100' }),
});
app.synth();
