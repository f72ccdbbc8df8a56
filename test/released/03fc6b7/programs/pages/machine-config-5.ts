// fails
import { ClusterApp } from 'kvorum';
import { HostNetwork, KernelParameters, MachineConfig, MachineOs } from 'kvorum/machine';

new MachineConfig(new ClusterApp(), 'master01', {
  os: MachineOs.altContainer(),
  parts: [
    new KernelParameters({ name: 'kubernetes', parameters: { 'net.ipv4.ip_forward': 1 } }),
    new KernelParameters({ name: 'hardening', parameters: { 'net.ipv4.ip_forward': 0 } }),
    new HostNetwork({ interfaceName: 'eth0' }),
  ],
});
