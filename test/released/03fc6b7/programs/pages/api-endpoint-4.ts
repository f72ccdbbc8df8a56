import { ClusterApp } from 'kvorum';
import { ApiServerBalancer } from 'kvorum/balancer';

const app = new ClusterApp();
const balancer = new ApiServerBalancer({
  servers: [
    { name: 'master01', address: '10.150.0.161' },
    { name: 'master02', address: '10.150.0.162' },
    { name: 'master03', address: '10.150.0.163' },
  ],
  port: 8443,
  ca: '/etc/kubernetes/pki/ca.crt',
});
balancer.haproxy.writeTo(app, 'haproxy', 'lab/haproxy.cfg');
app.synth();
