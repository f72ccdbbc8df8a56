import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { ExternalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { KernelParameters, LoginUser, MachineOs, TimeSync } from 'kvorum/machine';

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F ops@example.org';
const labels = { 'node.kubernetes.io/controller': 'true' };
const app = ClusterApp.forTesting();
new MultiMasterCluster(app, 'metal', {
  replicas: 3,
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'steady',
    secrets: ClusterSecrets.fromDirectory('~/.kvorum/metal'),
    programs: KubernetesPrograms.sysext({ url: 'https://mirror.example.org/kubernetes-v1.36.3.raw', sha256: 'd'.repeat(64) }),
    runtime: ContainerRuntime.containerd({ version: '1.7' }),
    network: ClusterNetwork.none({ podSubnet: '10.2.0.0/16' }),
    masterReboots: 'runbook',
    kubelet: {
      shutdownGracePeriod: '45s',
      shutdownGracePeriodCriticalPods: '30s',
      resolvConf: '/run/systemd/resolve/resolv.conf',
    },
    extraArgs: { etcd: { 'listen-metrics-urls': 'http://0.0.0.0:2381' } },
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.flatcar({ release: '4230.2.0' }),
    masters: [1, 2, 3].map((i) => ({ name: `node${i}.example.org`, address: `10.20.0.1${i}`, labels })),
    parts: [
      new TimeSync({ servers: ['ntp.example.org'] }),
      new LoginUser({ name: 'core', sshAuthorizedKeys: [key] }),
      new KernelParameters({ parameters: { 'fs.inotify.max_user_watches': 16184 } }),
    ],
  }),
  endpoint: new ExternalEndpoint({ name: 'metal.example.org', port: 6443 }),
});
app.synth();
