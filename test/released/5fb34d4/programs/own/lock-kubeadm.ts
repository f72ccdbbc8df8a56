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
    nodeFailure: { grace: '50s', evictAfter: '2m' },
    files: [
      {
        flag: 'admission-control-config-file',
        path: '/etc/kubernetes/admission.yaml',
        content: 'apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\nplugins: []\n',
      },
    ],
    extraArgs: {
      apiServer: { 'event-ttl': '2h' },
      controllerManager: { 'terminated-pod-gc-threshold': '100' },
      scheduler: { v: '2' },
      etcd: { 'snapshot-count': '5000' },
      kubelet: { v: '2' },
    },
    featureGates: { ControlPlaneKubeletLocalMode: true },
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
    encryption: 'none',
    etcdClient: { ca: SecretValue.fromEnv('CA'), certificate: SecretValue.fromEnv('CRT'), key: SecretValue.fromEnv('KEY') },
  }),
  infrastructure: hosts('10.0.1'),
  endpoint: new ExternalEndpoint({ name: 'lb.example.org', port: 6443 }),
});
app.synth();
