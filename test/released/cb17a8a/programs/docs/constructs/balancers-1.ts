import { ClusterApp } from 'kvorum';
import { ApiServerBalancer, VirtualAddress } from 'kvorum/balancer';

const app = new ClusterApp();
const servers = [1, 2, 3].map((i) => ({ name: `master0${i}`, address: `10.150.0.16${i}` }));
new ApiServerBalancer({ servers, port: 8443, ca: '/etc/kubernetes/pki/ca.crt' }).haproxy.writeTo(app, 'haproxy', 'haproxy.cfg');

const hosts = [3, 4].map((i) => ({ name: `node${i}`, address: `10.150.0.${i}`, interface: 'br0' }));
const address = new VirtualAddress({ cluster: 'lab', address: '10.150.0.160', subnet: '10.150.0.0/24', hosts });
for (const { name } of hosts) address.keepalived(name).writeTo(app, name, `${name}/keepalived.conf`);
app.synth();
