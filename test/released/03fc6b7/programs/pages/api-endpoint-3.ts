// fails
import { KeepalivedEndpoint } from 'kvorum/balancer';

new KeepalivedEndpoint({
  name: '10.150.0.160',
  virtualIp: '10.150.0.160',
  port: 6443,
  on: 'masters',
});
