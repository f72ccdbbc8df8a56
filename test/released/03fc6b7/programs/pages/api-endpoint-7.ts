import { ClusterApp } from 'kvorum';
import { VirtualAddress } from 'kvorum/balancer';

const app = new ClusterApp();
const address = new VirtualAddress({
  cluster: 'lab',
  address: '10.150.0.160',
  subnet: '10.150.0.0/24',
  hosts: [
    { name: 'node3', address: '10.150.0.3', interface: 'br0' },
    { name: 'node4', address: '10.150.0.4', interface: 'br0' },
  ],
});
for (const { name } of address.hosts) {
  address.keepalived(name).writeTo(app, `keepalived-${name}`, `lab/${name}/keepalived.conf`);
}
app.synth();
