import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F ops@example.org';
const machine = { platform: 'standard-v2', cores: 2, memory: 4, bootDiskSize: 10, serviceAccountId: 'aje0example' } as const;
const app = ClusterApp.forTesting();
new MultiMasterCluster(app, 'k8s', {
  replicas: 3,
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'steady',
    secrets: ClusterSecrets.fromDirectory('~/.kvorum/k8s'),
    programs: KubernetesPrograms.inImage(),
    runtime: ContainerRuntime.containerd({ version: '2.1' }),
    network: ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
  }),
  infrastructure: new YandexCloud({
    folderId: 'b1g0example0folder00',
    os: MachineOs.altContainer(),
    imageId: 'fd80example0image000',
    network: {
      cidr: '10.1.0.0/16',
      ranges: { 'ru-central1-a': '10.1.1.0/24', 'ru-central1-e': '10.1.2.0/24', 'ru-central1-d': '10.1.3.0/24' },
    },
    zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
    masters: { ...machine, publicAddresses: true },
    workers: { ...machine, count: 2, coreFraction: 20, preemptible: true },
    apiClients: ['203.0.113.0/24'],
    sshClients: ['203.0.113.0/24'],
    parts: [
      new TimeSync({ servers: ['ntp.example.org'] }),
      new LoginUser({ name: 'ops', sshAuthorizedKeys: [key] }),
      new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
    ],
  }),
  endpoint: new NodeLocalEndpoint({ name: 'api.k8s.internal', port: 8443, ca: Kubeadm.CA_FILE, programs: BalancerPrograms.inImage() }),
});
Findings.of(app).acknowledge('KV7112', 'a trial, with its state in local files');
Findings.of(app).acknowledge('KV5764', 'runbooks need sudo without a password');
app.synth();
