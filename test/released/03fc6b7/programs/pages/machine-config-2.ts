import { ClusterApp } from 'kvorum';
import { BlockDevice, DataDisk, LuksVolume, MachineConfig, MachineOs, RaidArray } from 'kvorum/machine';

const array = new RaidArray({
  name: 'data',
  level: 'raid1',
  devices: [BlockDevice.byId('ata-left'), BlockDevice.byId('ata-right')],
});
const volume = new LuksVolume({ name: 'data', device: array.device, tpm2: true });

const app = new ClusterApp();
new MachineConfig(app, 'storage01', {
  os: MachineOs.fedoraCoreOs({ ignition: '2.20.0' }),
  parts: [array, volume, new DataDisk({ device: volume.device, mountPoint: '/var/data' })],
});
app.synth();
