import { ClusterApp } from 'kvorum';
import { BlockDevice, DataDisk, Hostname, HostNetwork, MachineConfig, MachineOs } from 'kvorum/machine';

const app = new ClusterApp();
const machine = new MachineConfig(app, 'master01', {
  os: MachineOs.fedoraCoreOs({ ignition: '2.20.0' }),
  parts: [
    new Hostname(),
    new HostNetwork({ mac: '52:54:00:96:00:a1', addresses: ['10.150.0.161/24'], gateway: '10.150.0.1' }),
    new DataDisk({ device: BlockDevice.byId('virtio-data'), mountPoint: '/var/data' }),
  ],
});
machine.addFile({ path: '/etc/motd', contents: 'Managed by kvorum\n' });
app.synth();
