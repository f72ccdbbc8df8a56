// A kubeadm cluster with three masters, without runbooks: kubeadm.cjs HOSTS, which writes its files into the current folder.
// kubeadm.cjs HOSTS installer has Debian hosts, with the options that `kvorum init` writes.
const { execFileSync } = require('node:child_process');
const { join } = require('node:path');

const { cpuOf, print } = require('./program.cjs');

const [hosts, option] = process.argv.slice(2);

function synth(workers, hasInstaller) {
  const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('../../build');
  const { BalancerPrograms, NodeLocalEndpoint } = require('../../build/balancer');
  const kubeadm = require('../../build/kubeadm');
  const { MachineOs, TimeSync } = require('../../build/machine');
  const { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } = kubeadm;
  const address = (i) => `10.150.${i >> 8}.${i & 255}`;
  execFileSync(process.execPath, [join(__dirname, '../../build/cli/main.js'), 'secrets', 'init', 'secrets']);
  return cpuOf(() => {
    const app = new ClusterApp();
    new MultiMasterCluster(app, 'lab', {
      replicas: 3,
      runbooks: false,
      distribution: new Kubeadm({
        kubernetesVersion: KubernetesVersion.of('1.36.3'),
        secrets: ClusterSecrets.fromDirectory('secrets'),
        programs: hasInstaller ? KubernetesPrograms.release() : KubernetesPrograms.inImage(),
        runtime: hasInstaller ? ContainerRuntime.containerdPackage() : ContainerRuntime.crio(),
        ...(hasInstaller ? { hostsFile: 'masters', hardening: true } : { phase: 'bootstrap' }),
        network: ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
      }),
      infrastructure: new ExistingHosts({
        os: hasInstaller
          ? MachineOs.debian({ release: '13' })
          : MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true } }),
        parts: [new TimeSync({ servers: ['ntp.example.org'] })],
        masters: [1, 2, 3].map((i) => ({ name: `master${i}`, address: address(i) })),
        workers: Array.from({ length: workers }, (_, i) => ({ name: `worker${i}`, address: address(i + 10) })),
      }),
      endpoint: new NodeLocalEndpoint({
        ...{ name: 'api.lab.internal', port: 8443, ca: Kubeadm.CA_FILE },
        programs: hasInstaller ? BalancerPrograms.packages() : BalancerPrograms.inImage(),
      }),
    });
    app.synth();
  });
}

print({ cpu: synth(Number(hosts) - 3, option === 'installer') });
