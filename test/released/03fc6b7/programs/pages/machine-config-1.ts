import { ClusterApp } from 'kvorum';
import { BlockDevice, DataDisk, Hostname, HostNetwork, MachineConfig, MachineOs } from 'kvorum/machine';

const app = new ClusterApp();
new MachineConfig(app, 'master01', {
  os: MachineOs.altContainer(),
  parts: [
    new Hostname(),
    new HostNetwork({
      mac: '52:54:00:96:00:a1',
      addresses: ['10.150.0.161/24'],
      gateway: '10.150.0.1',
      dns: ['10.150.0.1'],
    }),
    new DataDisk({
      name: 'containers',
      device: BlockDevice.byId('virtio-containers'),
      format: 'btrfs',
      mountPoint: '/var/mnt/containers',
      bindings: [{ from: 'containers', to: '/var/lib/containers' }],
      neededBy: ['crio.service'],
    }),
  ],
});
app.synth();
