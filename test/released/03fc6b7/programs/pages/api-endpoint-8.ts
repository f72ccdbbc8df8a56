// fails
import { VirtualAddress } from 'kvorum/balancer';

new VirtualAddress({
  cluster: 'lab',
  address: '10.150.0.160',
  subnet: '10.140.0.0/24',
  virtualRouterId: 51,
  hosts: [
    { name: 'node3', address: '10.140.0.3', interface: 'br0', priority: 100 },
    { name: 'node4', address: '10.140.0.4', interface: 'br0', priority: 100 },
  ],
});
