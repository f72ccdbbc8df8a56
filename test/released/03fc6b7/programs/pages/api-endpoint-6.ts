// fails
import { Haproxy } from 'kvorum/balancer';

new Haproxy({
  defaults: {
    mode: 'tcp',
    option: { forwardfor: true },
    timeout: { connect: '5s', client: '20s', server: '20s' },
  },
  frontends: [{ name: 'apiserver', bind: [':8443'], default_backend: 'masters' }],
  backends: [
    {
      name: 'masters',
      httpchk: [{ uri: '/healthz' }],
      option: { 'ssl-hello-chk': true },
      server: [{ name: 'master01', address: '10.150.0.161', port: 6443, check: true }],
    },
  ],
});
