import { defineFinding } from '../core/errors/finding-type';

/** Codes for the haproxy configuration. */
export const HAPROXY = {
  badLine: defineFinding('balancer', {
    code: 'KV6001',
    level: 'error',
    title: 'an extra line of a configuration cannot be written unchanged',
    explanation:
      'Extra lines are written into their section unchanged. A line break, or the name of a section, would end the ' +
      'section, and a keyword that the model also writes would silently replace it.',
    fix: 'give each line as a separate string, and use the field of the model if there is one',
    source: 'haproxy configuration manual, 2.1',
  }),
  repeatedName: defineFinding('balancer', {
    code: 'KV6002',
    level: 'error',
    title: 'two sections of one type, or two servers of a backend, have the same name',
    explanation: 'haproxy rejects the configuration.',
    fix: 'give each a unique name',
    source: 'haproxy -c',
  }),
  unknownBackend: defineFinding('balancer', {
    code: 'KV6003',
    level: 'error',
    title: 'a frontend refers to a missing backend',
    explanation: 'haproxy rejects the configuration.',
    fix: 'name one of the backends, or add it',
    source: 'haproxy -c',
  }),
  sharedBind: defineFinding('balancer', {
    code: 'KV6004',
    level: 'error',
    title: 'two frontends listen on the same address and port',
    explanation: 'One of them cannot bind, or both get connections at random.',
    fix: 'give each frontend a different port',
    source: 'bind(2), SO_REUSEPORT',
  }),
  httpOptionInTcp: defineFinding('balancer', {
    code: 'KV6005',
    level: 'error',
    title: 'an HTTP option is set in a section in TCP mode',
    explanation:
      'In TCP mode haproxy sees bytes, not requests: the option has no effect. TLS to the API server passes through, so it cannot add ' +
      'headers.',
    fix: 'leave the option out, in the defaults too',
    source: 'haproxy -c -dW',
  }),
  replacedCheck: defineFinding('balancer', {
    code: 'KV6006',
    level: 'error',
    title: 'a health check replaces another one of the same section',
    explanation:
      'haproxy has one type of check per section, and silently uses the last one. With `option ssl-hello-chk` ' +
      'after `option httpchk`, HTTP is never checked: an API server that returns 500 stays in rotation.',
    fix: 'keep one check',
    source: 'haproxy configuration manual, option httpchk; measured with 2.6',
  }),
  shortTunnel: defineFinding('balancer', {
    code: 'KV6007',
    level: 'error',
    title: 'idle connections are cut after a few minutes',
    explanation:
      'A watch, `kubectl logs -f` and `exec` may be silent for many minutes. In TCP mode `timeout tunnel`, or without it the lower of `timeout ' +
      'client` and `timeout server`, ends them.',
    fix: 'set timeout.tunnel to 10m or more, for example 1h',
    source: 'kubeadm #2227, kubernetes #94301; measured: 20 s cuts each idle watch after 20.0 s',
  }),
  noTimeout: defineFinding('balancer', {
    code: 'KV6008',
    level: 'error',
    title: 'a section has no timeout for connect, client or server',
    explanation: 'haproxy warns: without a timeout, idle connections pile up until no new ones are possible.',
    fix: 'set the timeout in the section or in the defaults',
    source: 'haproxy -c -dW',
  }),
  noVerify: defineFinding('balancer', {
    code: 'KV6009',
    level: 'error',
    title: "a TLS check sets neither a CA nor `verify: 'none'`",
    explanation: 'haproxy rejects the configuration.',
    fix: "set verify: 'required' and ca-file, or verify: 'none', in default-server",
    source: 'haproxy -c',
  }),
  unverifiedChecks: defineFinding('balancer', {
    code: 'KV6010',
    level: 'warning',
    title: 'health checks do not verify the certificate of the API server',
    explanation:
      'Anything that answers on the address of a master counts as a healthy API server. Clients verify it ' +
      'themselves, and then fail to connect.',
    fix: "set the CA of the cluster, for example ca: '/etc/kubernetes/pki/ca.crt'",
    source: 'kvorum',
  }),
  blindCheck: defineFinding('balancer', {
    code: 'KV6011',
    level: 'warning',
    title: 'health checks do not check HTTP',
    explanation:
      'An API server that has lost etcd, or is shutting down, still accepts connections: it stays in rotation, and ' +
      'some of all requests fail.',
    fix: 'use httpchk: /livez and /readyz',
    source: 'measured with haproxy 2.6: a third of the requests fails for as long as one of three answers 500',
  }),
  statsExposed: defineFinding('balancer', {
    code: 'KV6012',
    level: 'warning',
    title: 'the statistics page can be read from other hosts',
    explanation: 'It shows the addresses and states of all servers, without a password.',
    fix: 'let it listen on 127.0.0.1, or restrict access with extra lines',
    source: 'kvorum',
  }),
  otherMode: defineFinding('balancer', {
    code: 'KV6013',
    level: 'error',
    title: 'a frontend and its backend have different modes',
    explanation: 'haproxy rejects the configuration.',
    fix: 'give both the same mode',
    source: 'haproxy -c',
  }),
  fewConnections: defineFinding('balancer', {
    code: 'KV6014',
    level: 'error',
    title: 'a frontend accepts more connections than the process',
    explanation:
      'Connections above the limit of the process wait in the queue of the kernel, including those to the health ' +
      'page.',
    fix: 'keep maxconn of frontends below that of global',
    source: 'haproxy configuration manual, maxconn',
  }),
  noLog: defineFinding('balancer', {
    code: 'KV6015',
    level: 'error',
    title: 'a frontend has a log format but no log',
    explanation: 'haproxy warns and logs nothing.',
    fix: "give log: 'global' and a log in global, or leave tcplog and httplog out",
    source: 'haproxy -c -dW',
  }),
  sharedName: defineFinding('balancer', {
    code: 'KV6016',
    level: 'warning',
    title: 'a frontend and a backend have the same name',
    explanation:
      'haproxy 3.3 and later does not start with such a configuration, and 3.1 and 3.2 warn. A host that gets a ' +
      'newer package or image loses its load balancer.',
    fix: 'rename the backend, also in default_backend and monitor-fail',
    source: 'haproxy -c of 3.4; its changelog, 3.1-dev8',
  }),
  plainCheck: defineFinding('balancer', {
    code: 'KV6030',
    level: 'error',
    advice: true,
    title: 'health checks connect to an API server without TLS',
    explanation:
      'An API server speaks only TLS, and answers a plain request with 400. Every server is then marked as down, ' +
      'and the API is unreachable.',
    fix: "set ssl: true in each request of httpchk, and 'ca-file' for the servers",
    source: 'measured with haproxy 2.6 and kube-apiserver 1.34',
  }),
} as const;

/** Codes for the keepalived configuration. */
export const KEEPALIVED = {
  addressOutside: defineFinding('balancer', {
    code: 'KV6101',
    level: 'error',
    title: 'the virtual address is outside the subnet of its hosts',
    explanation:
      'Hosts in another subnet cannot reach the address, because it is announced with ARP, which routers do not ' +
      'forward.',
    fix: 'choose a free address in the subnet of the hosts',
    source: 'RFC 5798; seen with hosts in 10.140.0.0/24 and the address in 10.150.0.0/24',
  }),
  addressTaken: defineFinding('balancer', {
    code: 'KV6102',
    level: 'error',
    title: 'the virtual address is the address of a host',
    explanation: 'Two machines would answer for it, and VRRP treats the owner of an address differently.',
    fix: 'choose an address in the subnet that no host has',
    source: 'RFC 5798, 1.1',
  }),
  noInterface: defineFinding('balancer', {
    code: 'KV6103',
    level: 'error',
    title: 'the interface for the virtual address is missing',
    explanation: 'keepalived needs the name of the interface on each host, and does not start without it.',
    fix: "set the interface, for example interface: 'eth0'",
    source: 'keepalived -t',
  }),
  equalPriorities: defineFinding('balancer', {
    code: 'KV6104',
    level: 'error',
    title: 'two hosts have the same priority',
    explanation:
      'Both take the address within the same millisecond, and the VRRP advertisement of the one that yields may be the ' +
      'last. Clients then use the wrong host for 5 s.',
    fix: 'leave the priorities out, or keep 50 between them',
    source: 'measured with keepalived 2.2.7: both took it in 28 of 47 takeovers, the wrong one stayed in 7',
  }),
  everybodysId: defineFinding('balancer', {
    code: 'KV6105',
    level: 'error',
    title: 'the virtual router id is 51',
    explanation:
      'Every tutorial uses it. Two clusters with the same id in one subnet take the address from each other.',
    fix: 'leave the id out to derive it from the cluster and the address, or choose another one from 1 to 255',
    source: 'openshift/enhancements pull request 230',
  }),
  sharedId: defineFinding('balancer', {
    code: 'KV6106',
    level: 'error',
    title: 'two virtual addresses in one subnet have the same virtual router id',
    explanation: "Their hosts receive each other's VRRP advertisements, and take the address from each other.",
    fix: 'set the virtualRouterId of one of the two',
    source: 'RFC 5798, 5.2.3',
  }),
  tooManyHosts: defineFinding('balancer', {
    code: 'KV6107',
    level: 'error',
    title: 'more than five hosts share a virtual address',
    explanation:
      'Priorities are 50 apart, so that two hosts never take over at the same time. This allows for five hosts, ' +
      'and more do not make the address safer.',
    fix: 'use three of the hosts',
    source: 'measured with keepalived 2.2.7: priorities 1 apart cost 5 s in one of 5 takeovers',
  }),
  oneHost: defineFinding('balancer', {
    code: 'KV6108',
    level: 'warning',
    title: 'only one host can hold the virtual address',
    explanation: 'If that host fails, so does the address.',
    fix: 'add a second host',
    source: 'kvorum',
  }),
  unknownScript: defineFinding('balancer', {
    code: 'KV6109',
    level: 'error',
    title: 'an instance tracks a missing script',
    explanation:
      'keepalived logs this and continues without the check: the address stays on a host whose load balancer has ' +
      'failed.',
    fix: 'refer to one of the scripts',
    source: 'keepalived -t',
  }),
  noTrack: defineFinding('balancer', {
    code: 'KV6110',
    level: 'error',
    title: 'an instance tracks no script',
    explanation: 'The address stays on a host whose load balancer has failed.',
    fix: 'track a script that checks the load balancer of the host',
    source: 'kvorum',
  }),
  badPeers: defineFinding('balancer', {
    code: 'KV6111',
    level: 'error',
    title: 'the peers of an instance are not the other hosts',
    explanation:
      'Without its peers, a host receives no VRRP advertisements, takes the address and keeps it: two hosts answer.',
    fix: 'list the addresses of all other hosts, but not its own',
    source: 'keepalived.conf(5), unicast_peer',
  }),
  sharedIdInFile: defineFinding('balancer', {
    code: 'KV6112',
    level: 'error',
    title: 'two instances of one configuration have the same name, id or address',
    explanation: 'keepalived rejects the configuration, or one of the two has no effect.',
    fix: 'give each instance a unique name, id and address',
    source: 'keepalived -t',
  }),
  slowScript: defineFinding('balancer', {
    code: 'KV6113',
    level: 'error',
    title: 'the timeout of a script is longer than its interval',
    explanation: 'A run that hangs delays the next one, and meanwhile the address stays on the wrong host.',
    fix: 'set timeout to the interval or less',
    source: 'keepalived.conf(5), vrrp_script',
  }),
  unknownSubnet: defineFinding('balancer', {
    code: 'KV6114',
    level: 'warning',
    title: 'the subnet of the masters is unknown',
    explanation: 'So the virtual address could not be checked. Hosts in another subnet cannot reach it.',
    fix: "set the subnet, for example subnet: '10.150.0.0/24'",
    source: 'kvorum',
  }),
  badInterval: defineFinding('balancer', {
    code: 'KV6115',
    level: 'error',
    title: 'the VRRP advertisement interval is not a multiple of 0.01 s',
    explanation: 'VRRP 3 counts in hundredths of a second, and keepalived rounds other values.',
    fix: 'round it to 0.01 s',
    source: 'RFC 5798, 5.2.7',
  }),
  badLine: defineFinding('balancer', {
    code: 'KV6116',
    level: 'error',
    title: "an extra line of keepalived's configuration cannot be written unchanged",
    explanation:
      'Extra lines are written into their block unchanged. A brace would end the block, and a keyword that the ' +
      'model also writes would silently replace it.',
    fix: 'use the field of the model, or leave the line out',
    source: 'keepalived.conf(5)',
  }),
} as const;

/** Codes for endpoints and for installing balancers. */
export const BALANCER = {
  portTaken: defineFinding('balancer', {
    code: 'KV6201',
    level: 'error',
    title: 'the port of the load balancer is already in use on its host',
    explanation: 'The API server uses it on all addresses of its host, and the health page needs a separate port.',
    fix: 'choose another port, for example 7445',
    source: 'bind(2), kubeadm: Port-6443 is in use',
  }),
  notAName: defineFinding('balancer', {
    code: 'KV6202',
    level: 'error',
    title: 'the name of an endpoint is not a DNS name',
    explanation:
      'The name is in every kubeconfig and in certificates, and cannot be changed later. An IP address in its ' +
      'place would tie the cluster to one load balancer forever.',
    fix: "use a DNS name, for example 'api.lab.internal'",
    source: 'kvorum',
  }),
  noPrograms: defineFinding('balancer', {
    code: 'KV6203',
    level: 'error',
    title: 'the source of haproxy and keepalived is missing',
    explanation: 'Not every image contains them. A unit without its program fails at boot, when the cluster needs it.',
    fix:
      'set programs: BalancerPrograms.inImage(), or BalancerPrograms.container({ haproxy: ' +
      "'registry.example.com/haproxy:2.8.5' })",
    source: 'kvorum',
  }),
  floatingImage: defineFinding('balancer', {
    code: 'KV6204',
    level: 'error',
    title: 'the image of a load balancer has no fixed version',
    explanation: 'Hosts that boot on different days would run different versions.',
    fix: 'name a tag of one version, or a digest',
    source: 'kvorum',
    advice: true,
  }),
  otherEndpoint: defineFinding('balancer', {
    code: 'KV6205',
    level: 'error',
    title: 'the node-local and public endpoints differ in name or port',
    explanation: 'Nodes and external clients use the same kubeconfig entry, and only resolve the name differently.',
    fix: 'use the same name and port for both',
    source: 'kvorum',
  }),
  badHosts: defineFinding('balancer', {
    code: 'KV6206',
    level: 'error',
    title: 'the hosts of a load balancer are invalid',
    explanation:
      'Each needs a name, an address with the prefix length of its subnet, and an interface. All must be in the ' +
      'same subnet.',
    fix: "set for example { name: 'node3', address: '10.150.0.3/24', interface: 'br0' }",
    source: 'kvorum',
  }),
  noServers: defineFinding('balancer', {
    code: 'KV6207',
    level: 'error',
    title: 'a load balancer has no servers',
    explanation: 'The hosts of the cluster are unknown, or a backend is empty.',
    fix: 'name the API servers, or use an infrastructure that names its hosts',
    source: 'haproxy -c',
  }),
} as const;
