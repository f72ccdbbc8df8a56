// One program for several kubeadm clusters, with their real scripts. The variable SITE describes the one that is meant.
const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
const { ExternalEndpoint } = require('kvorum/balancer');
const k = require('kvorum/kubeadm');
const { LibvirtHosts } = require('kvorum/libvirt');
const { MachineOs } = require('kvorum/machine');

const { name, addresses, lock, secrets, image } = JSON.parse(process.env.SITE);

const infrastructure =
  image === undefined
    ? new ExistingHosts({
        os: MachineOs.debian({ release: '13' }),
        masters: addresses.map((address, i) => ({ name: `m${i}`, address })),
      })
    : new LibvirtHosts({
        hypervisors: [{ name: 'server', uri: 'qemu+unix:///system?socket=/server', uplink: 'eno1' }],
        os: MachineOs.altContainer({ contains: { kubernetes: true } }),
        image,
        bridge: 'br0',
        subnet: '192.0.2.0/24',
        gateway: '192.0.2.254',
        dns: ['192.0.2.254'],
        masters: { memory: 4096, cores: 2, addresses },
      });

const app = new ClusterApp({ lock });
new MultiMasterCluster(app, name, {
  replicas: addresses.length,
  distribution: new k.Kubeadm({
    kubernetesVersion: k.KubernetesVersion.of('1.34.3'),
    secrets: k.ClusterSecrets.fromDirectory(secrets),
    programs: image === undefined ? k.KubernetesPrograms.release() : k.KubernetesPrograms.inImage(),
    runtime: image === undefined ? k.ContainerRuntime.containerdPackage() : k.ContainerRuntime.crio(),
    network: k.ClusterNetwork.flannel(),
  }),
  infrastructure,
  endpoint: new ExternalEndpoint({ name: 'api.internal', port: 6443 }),
});
app.synth();
