// fails
import { ClusterApp } from 'kvorum';
import { BlockDevice, DataDisk, MachineConfig, MachineOs } from 'kvorum/machine';

const app = new ClusterApp();
const disk = new DataDisk({
  device: BlockDevice.byId('virtio-containers'),
  mountPoint: '/var/mnt/containers',
  bindings: [{ from: 'containers', to: '/var/lib/containers' }],
});
const machine = new MachineConfig(app, 'master01', { os: MachineOs.altContainer(), parts: [disk] });
machine.addFile({ path: '/var/lib/containers/seed', contents: '' });
app.synth();
