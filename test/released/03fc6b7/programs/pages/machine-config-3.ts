import { ClusterApp } from 'kvorum';
import { HostNetwork, MachineConfig, MachineOs, NetworkDevice } from 'kvorum/machine';

const app = new ClusterApp();
const lan = new HostNetwork({
  name: 'lan',
  device: NetworkDevice.bridge({ name: 'br0', ports: ['52:54:00:96:00:a1'] }),
  addresses: ['10.150.0.4/24', 'fd00:150::4/64'],
  gateway: '10.150.0.1',
  routes: [{ to: '10.20.0.0/16', via: '10.150.0.2' }],
});
new MachineConfig(app, 'host01', {
  os: MachineOs.altContainer(),
  parts: [
    lan,
    new HostNetwork({ name: 'storage', device: NetworkDevice.vlan({ id: 20, parent: lan }), addresses: ['10.2.0.4/24'] }),
  ],
});
app.synth();
