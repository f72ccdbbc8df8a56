import { LibvirtHosts } from 'kvorum/libvirt';
import { MachineOs } from 'kvorum/machine';

const images = 'https://cloud.debian.org/images/cloud/trixie/latest';
export const infrastructure = new LibvirtHosts({
  os: MachineOs.debian({ release: '13' }),
  image: { url: `${images}/debian-13-genericcloud-amd64.qcow2`, checksumsUrl: `${images}/SHA512SUMS` },
  hypervisors: [3, 4, 5].map((i) => ({ name: `node${i}`, uri: `qemu+ssh://root@10.150.0.${i}/system` })),
  bridge: 'br0',
  subnet: '10.150.0.0/24',
  gateway: '10.150.0.1',
  dns: ['10.150.0.1'],
  masters: { memory: 4096, cores: 2, addresses: ['10.150.0.161', '10.150.0.162', '10.150.0.163'] },
});
