import { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import { Kubeadm } from 'kvorum/kubeadm';

const api = { name: 'api.prod.internal', port: 8443, ca: Kubeadm.CA_FILE, programs: BalancerPrograms.packages() };
export const endpoint = new NodeLocalEndpoint({
  ...api,
  public: new KeepalivedEndpoint({ ...api, on: 'masters', interface: 'eth0', subnet: '10.0.0.0/24', virtualIp: '10.0.0.100' }),
});
