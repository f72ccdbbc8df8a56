import { ClusterApp } from 'kvorum';
import { ApiServerBalancer } from 'kvorum/balancer';

/** haproxy in front of three API servers, whoever made them. */
export function program(app: ClusterApp): ApiServerBalancer {
  const balancer = new ApiServerBalancer({
    servers: [
      { name: 'master01', address: '10.150.0.161' },
      { name: 'master02', address: '10.150.0.162' },
      { name: 'master03', address: '10.150.0.163' },
    ],
    port: 8443,
    ca: '/etc/kubernetes/pki/ca.crt',
    stats: { refresh: '5s' },
  });
  balancer.haproxy.writeTo(app, 'haproxy', 'lab/haproxy.cfg');
  return balancer;
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
