import { defineFinding } from '../../core/errors/finding-type';

/** Codes for files of one cluster that disagree. They are warnings, because the files may be only a part of the truth. */
export const BETWEEN_FILES = {
  singleHost: defineFinding('existing', {
    code: 'KV9020',
    level: 'warning',
    title: 'the API endpoint is the address of a single host',
    explanation:
      'Nodes and kubeconfigs reach the API only through this host. If it fails, the other masters do not help.',
    fix: 'set controlPlaneEndpoint to a virtual address or a DNS name, and add it to the certificates first',
    source: 'kubernetes/kubeadm#2997',
  }),
  unboundPort: defineFinding('existing', {
    code: 'KV9021',
    level: 'warning',
    title: 'haproxy does not listen on the address and port of the API endpoint',
    explanation: 'Connections are refused, or bypass haproxy if an API server on the same host has that port.',
    fix: 'use the same port in controlPlaneEndpoint and in the `bind` line of haproxy',
    source: "kubeadm's guide to high availability",
  }),
  noEndpoint: defineFinding('existing', {
    code: 'KV9022',
    level: 'warning',
    title: 'the files name several API servers, but no endpoint',
    explanation: 'Nodes use the address of the first master, and kubeadm refuses to join another master.',
    fix: 'set controlPlaneEndpoint to the address and port of the load balancer',
    source: 'kubernetes/kubernetes#95564',
  }),
  virtualAsOwn: defineFinding('existing', {
    code: 'KV9023',
    level: 'warning',
    title: 'a host uses the virtual address as its own',
    explanation:
      'When the address moves, the API server, the etcd member and the kubelet of this host are looked for on another host.',
    fix: "use the host's permanent address; the virtual address belongs in controlPlaneEndpoint",
    source: "kubeadm's guide to high availability",
  }),
  hostInNetwork: defineFinding('existing', {
    code: 'KV9024',
    level: 'warning',
    title: 'the Pod or Service network contains addresses of hosts in other files',
    explanation: 'Traffic to such a host may end at a Pod or a Service.',
    fix: 'correct the address, or choose another network before the cluster is created',
    source: 'Kubernetes',
  }),
  portTaken: defineFinding('existing', {
    code: 'KV9025',
    level: 'warning',
    title: 'haproxy on the masters binds the port of the API server',
    explanation: 'Whichever of the two starts later cannot listen.',
    fix: 'bind another port, for example 8443, and use it in the endpoint',
    source: 'kubernetes/kubeadm#2935',
  }),
  otherServers: defineFinding('existing', {
    code: 'KV9026',
    level: 'warning',
    title: 'the servers of an API backend differ from the masters',
    explanation: 'A master that is missing gets no requests, so fewer failures than expected make the API unreachable.',
    fix: "write one `server` line for each master, with the address and port of the master's API server",
    source: 'kvorum',
  }),
  otherAddress: defineFinding('existing', {
    code: 'KV9027',
    level: 'warning',
    title: 'the API endpoint differs from the virtual address',
    explanation: 'The two are in the same subnet, and no file gives the address of the endpoint to a host.',
    fix: 'use the same address in controlPlaneEndpoint and in keepalived or kube-vip',
    source: 'kvorum',
  }),
};
