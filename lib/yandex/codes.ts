// This file and facts/ must not load cdktf: `kvorum explain` needs the codes, and Deckhouse the zones and disks.
import { defineFinding } from '../core/errors/finding-type';

/** Codes for individual Yandex Cloud resources. */
export const RESOURCE = {
  size: defineFinding('yandex', {
    code: 'KV7002',
    level: 'error',
    title: 'the cloud does not offer machines of this size',
    explanation:
      'Each platform has a list of valid cores, memory per core, core fractions and GPUs, and not every zone has every ' +
      'platform. Terraform plans any machine, but the cloud rejects the machine in the middle of the apply.',
    fix: 'choose one of the sizes in the message',
    source: 'the documentation of Compute Cloud: levels of core performance',
  }),
  diskStep: defineFinding('yandex', {
    code: 'KV7003',
    level: 'error',
    title: 'the size of a disk is not a multiple of 93 GB',
    explanation:
      'Disks of type network-ssd-nonreplicated and network-ssd-io-m3 consist of units of 93 GB. Terraform plans ' +
      'any size.',
    fix: 'use a multiple of 93 GB',
    source: 'the documentation of Compute Cloud: disks',
  }),
  metadataSize: defineFinding('yandex', {
    code: 'KV7004',
    level: 'error',
    title: 'the metadata of a machine is too large',
    explanation: 'The cloud accepts 256 KB per value, and less than 512 KB for all keys and values together.',
    fix: 'shorten it, or let a short config download the rest',
    source: 'the API of Compute Cloud',
  }),
  network: defineFinding('yandex', {
    code: 'KV7005',
    level: 'error',
    title: 'the address range of a subnet is invalid',
    explanation: 'Subnets need private ranges (RFC 1918) with a prefix of /16 to /28.',
    fix: 'choose a range in 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16',
    source: 'the API of Virtual Private Cloud',
  }),
  route: defineFinding('yandex', {
    code: 'KV7006',
    level: 'error',
    title: 'a route to a gateway is not the default route',
    explanation: 'A NAT gateway only forwards traffic to the Internet. The cloud rejects other destinations at apply.',
    fix: 'write 0.0.0.0/0, or set the address of a machine as the next hop',
    source: 'the documentation of Virtual Private Cloud: gateways',
  }),
  ports: defineFinding('yandex', {
    code: 'KV7007',
    level: 'error',
    title: 'the ports of a security rule are invalid',
    explanation:
      'ICMP has no ports, and a range starts with the lower port. If a range consists of one port, the provider ' +
      'reads it back as a single port, and the apply fails with an inconsistent result.',
    fix: 'give port, or fromPort and a higher toPort; neither of them with ICMP',
    source: 'terraform-provider-yandex #479; its schema',
  }),
  recreation: defineFinding('yandex', {
    code: 'KV7008',
    level: 'error',
    advice: true,
    title: 'the provider may destroy a machine or disk although the plan does not show it',
    explanation:
      'With allowRecreate, some changes are planned as in-place changes, but the resource is destroyed and created ' +
      'again. `prevent_destroy` does not prevent this.',
    fix: 'leave allowRecreate out: then the plan shows what is replaced',
    source: "the provider's code",
  }),
  sharedTargets: defineFinding('yandex', {
    code: 'KV7020',
    level: 'error',
    advice: true,
    title: 'two load balancers use one port of a target group',
    explanation:
      'A target group can be behind several load balancers, but each needs a different target port. The cloud ' +
      'rejects the second one in the middle of the apply.',
    fix: 'give one of the listeners another targetPort',
    source: 'the documentation of Network Load Balancer',
  }),
  listenerType: defineFinding('yandex', {
    code: 'KV7021',
    level: 'error',
    title: 'the address of a listener does not fit the type of its load balancer',
    explanation:
      'An external load balancer has public addresses, and an internal one has addresses of a subnet. The type ' +
      'is external unless it is set.',
    fix: 'set `type`, or give the listener the other kind of address',
    source: 'the documentation of Network Load Balancer',
  }),
  plainCheck: defineFinding('yandex', {
    code: 'KV7022',
    level: 'error',
    advice: true,
    title: 'a health check sends plain HTTP to a TLS port',
    explanation:
      'The cloud cannot check with TLS. An API server answers a plain request with 400, so no target is ever ' +
      'healthy.',
    fix: 'use tcpOptions, or check a port that serves plain HTTP',
    source: 'the documentation of Network Load Balancer; kube-apiserver',
  }),
} as const;

/** Codes for a cluster's networks, machines and balancers. */
export const CLOUD = {
  hostAddress: defineFinding('yandex', {
    code: 'KV7102',
    level: 'error',
    title: 'the address of a machine is not available in its subnet',
    explanation:
      'The first address of a subnet is the gateway, the second the DNS server, and the last one the broadcast ' +
      'address. The cloud rejects a machine with one of these, or with an address outside the subnet, at apply.',
    fix: 'choose another address of the subnet, for example subnet.address(10)',
    source: 'the documentation of Virtual Private Cloud: subnets',
  }),
  zone: defineFinding('yandex', {
    code: 'KV7103',
    level: 'error',
    title: 'a network has no subnet in a zone',
    explanation: 'Each subnet belongs to one zone, and so do its machines.',
    fix: 'add the zone to the network, or choose one of its zones',
    source: 'the documentation of Virtual Private Cloud: subnets',
  }),
  ranges: defineFinding('yandex', {
    code: 'KV7104',
    level: 'error',
    title: 'subnets of a network overlap',
    explanation:
      'The cloud rejects the second one. If the subnets are in different networks, one of them cannot be reached.',
    fix: 'give each subnet a separate range',
    source: 'the API of Virtual Private Cloud',
  }),
  etcdDisk: defineFinding('yandex', {
    code: 'KV7105',
    level: 'error',
    advice: true,
    title: 'the etcd disk is too slow',
    explanation:
      'etcd waits for the disk with each write, and loses its leader under load if disks are slow. An SSD provides ' +
      '1000 write operations per second for each 32 GB, an HDD only a fraction of that.',
    fix: 'use an SSD of 32 GB or more',
    source: 'the documentation of Compute Cloud: limits of disks; etcd: hardware recommendations',
  }),
  quorumInZone: defineFinding('yandex', {
    code: 'KV7106',
    level: 'error',
    advice: true,
    title: 'the loss of a single zone stops the control plane',
    explanation:
      'etcd needs more than half of its members. With masters in only two zones, one of them has at least half.',
    fix: 'spread the masters over three zones',
    source: 'etcd: fault tolerance',
  }),
  spreadGroup: defineFinding('yandex', {
    code: 'KV7107',
    level: 'error',
    title: 'more than five machines are in a placement group',
    explanation: 'A group that puts each machine on a separate server is limited to five. The cloud rejects the sixth.',
    fix: 'use a second placement group for the others',
    source: 'the documentation of Compute Cloud: placement groups',
  }),
  twoReplaced: defineFinding('yandex', {
    code: 'KV7108',
    level: 'error',
    title: 'two masters of a cluster are to be replaced at once',
    explanation:
      'While a master is replaced, etcd has one member less. If two of three are missing, the cluster stops.',
    fix: 'replace one, wait until it is a member again, then replace the next',
    source: 'etcd: runtime reconfiguration',
  }),
  balancedPort: defineFinding('yandex', {
    code: 'KV7109',
    level: 'error',
    title: 'an internal load balancer would block direct connections to the masters',
    explanation:
      'The target port of an internal load balancer, and the port of its health check, accept no direct ' +
      'connections any more. With 6443, neither nodes nor other masters could reach an API server by its own ' +
      'address, and no master could reach itself.',
    fix: 'let the masters listen on another port as well, for example 7443 forwarded to 6443, and name it as targetPort',
    source: 'the documentation of Network Load Balancer: internal balancers',
  }),
  userData: defineFinding('yandex', {
    code: 'KV7110',
    level: 'error',
    title: 'the user data of a machine is too large',
    explanation: 'The cloud accepts 256 KB per metadata value.',
    fix: 'let a short config download the rest',
    source: 'the API of Compute Cloud',
  }),
  machineName: defineFinding('yandex', {
    code: 'KV7111',
    level: 'error',
    title: 'the name of a machine is too long',
    explanation:
      'Machines and disks are named after the cluster and the host, and names in the cloud have at most 63 ' +
      'characters.',
    fix: 'shorten the name of the cluster or of the host',
    source: 'the API of Compute Cloud',
  }),
  localState: defineFinding('yandex', {
    code: 'KV7112',
    level: 'error',
    advice: true,
    title: 'the Terraform state with the secrets of a cluster would be a file next to the program',
    explanation:
      'The state contains the configs of the machines, and with them the keys of the cluster. Without a backend it ' +
      'is a file on the machine that runs the apply: others may read it, it is easily committed, and it is lost ' +
      'with the machine.',
    fix: 'set a backend that encrypts the state: backend: (stack) => new S3Backend(stack, { ... })',
    source: 'the documentation of Terraform: sensitive data in state',
  }),
  noSuchHost: defineFinding('yandex', {
    code: 'KV7113',
    level: 'error',
    title: 'the machine to replace or retire is the wrong one',
    explanation:
      'You can replace the machine of a host in the cluster, and retire the machine of a host that has left it. ' +
      'Both destroy the machine.',
    fix: 'set `replacing` to a host of the cluster, and `retired` to one that has left it',
    source: 'kvorum',
  }),
  stillMaster: defineFinding('yandex', {
    code: 'KV7114',
    level: 'error',
    advice: true,
    title: 'a machine is to be retired while its host is still a master',
    explanation:
      'The next apply would destroy an etcd member. The runbook `scale-masters` removes it from the cluster ' +
      'first, and checks that the others are healthy.',
    fix: 'run the runbook, run `kvorum accept`, then add the host to `retired`',
    source: 'etcd: runtime reconfiguration',
  }),
  fullZone: defineFinding('yandex', {
    code: 'KV7115',
    level: 'error',
    advice: true,
    title: 'a resource is in a zone that accepts no new machines',
    explanation:
      'Since 16 December 2026 the cloud neither creates nor changes machines in ru-central1-b. Existing ones keep ' +
      'running. The apply of a new cluster stops in the middle of its masters. For machines in the lock, and outside ' +
      'a cluster, this is a warning.',
    fix: 'use ru-central1-a, -d, -e or -f. The runbook `move-hosts` moves machines that run',
    source: "the status page of Yandex Cloud; Deckhouse's documentation on zones",
  }),
  abandonedWorkers: defineFinding('yandex', {
    code: 'KV7116',
    level: 'warning',
    title: 'the program has no workers any more, and their machines are still in the cloud',
    explanation:
      'Without `workers`, their stack is not written any more: no apply changes or destroys their machines, which cost ' +
      'money.',
    fix: 'set count: 0 in `workers`, and remove `workers` after `apply.sh` has destroyed the machines',
    source: 'kvorum',
  }),
  unknownZones: defineFinding('yandex', {
    code: 'KV7117',
    level: 'warning',
    title: 'machines would move, because the lock does not know their zones',
    explanation:
      'The lock lists the zones of the hosts as unknown. So with another list of zones, all machines are ' +
      'distributed again, although most of them could stay.',
    fix: 'restore the old `zones`, run the program and `kvorum accept`, and then change them',
    source: 'kvorum',
  }),
  sameMaster: defineFinding('yandex', {
    code: 'KV7120',
    level: 'error',
    title: 'two masters of a cluster have the same name or the same address',
    explanation:
      'Their stacks are independent, so Terraform plans both. The cloud rejects the second one in the ' +
      'middle of the apply.',
    fix: 'give each master a unique host name and address',
    source: 'the APIs of Compute Cloud and Virtual Private Cloud',
  }),
  quota: defineFinding('yandex', {
    code: 'KV7121',
    level: 'warning',
    title: 'the cluster needs more than the quotas of the cloud allow',
    explanation:
      'The cloud rejects the first resource beyond a quota. The apply then stops with half a cluster, or with a ' +
      'machine that was stopped for a resize. Without `quotas`, the library assumes those of a new cloud, and ' +
      'warns about a running cluster only when it grows.',
    fix: 'have the quotas raised in the console before the apply, and state them in `quotas`',
    source: 'the quotas of Compute Cloud and Virtual Private Cloud',
  }),
  manyRules: defineFinding('yandex', {
    code: 'KV7122',
    level: 'error',
    advice: true,
    title: 'a security group exceeds a limit of the cloud',
    explanation:
      'A group can have 50 rules, and a rule 50 networks. The cloud rejects more in the middle of the apply.',
    fix: 'combine ports into ranges and networks into larger ones, or use a second group',
    source: 'the limits of Virtual Private Cloud',
  }),
  fewAddresses: defineFinding('yandex', {
    code: 'KV7123',
    level: 'error',
    title: 'there are fewer public addresses than machines',
    explanation: 'Each machine gets the address at its own position in the list.',
    fix: 'reserve an address for each machine, or set publicAddresses: true',
    source: 'kvorum',
  }),
  keysInMetadata: defineFinding('yandex', {
    code: 'KV7124',
    level: 'error',
    advice: true,
    title: 'keys of the cluster are in the metadata of its machines',
    explanation:
      "Ignition reads its config from the metadata. A master's config has the CA keys, and a worker's the bootstrap " +
      'token. Metadata is not encrypted. Every process on the machine can read it, Pods included, and so can every ' +
      'account that may view the machine in the cloud. Debian and Ubuntu get their keys over SSH instead.',
    fix:
      "for a new cluster, set `os: MachineOs.debian({ release: '13' })`; to keep Ignition, add " +
      "`Findings.of(cluster).acknowledge('KV7124', 'kvorum apply erases the configs after each join')`",
    source: "Ignition's operator notes; the documentation of Compute Cloud on metadata",
  }),
  noSsh: defineFinding('yandex', {
    code: 'KV7125',
    level: 'error',
    advice: true,
    title: 'no security group rule allows SSH to the masters',
    explanation:
      'The runbooks, `kvorum kubeconfig` and the installer of Debian and Ubuntu log in with SSH. The security groups ' +
      'block it, even from a jump host in the same network. For a cluster in the lock, this is a warning.',
    fix: "set `sshClients` to the network of your jump host, VPN or office, for example ['10.0.0.0/8']",
    source: 'kvorum',
  }),
  sharedHostname: defineFinding('yandex', {
    code: 'KV7126',
    level: 'error',
    advice: true,
    title: 'machines of two clusters in one network have the same host name',
    explanation:
      "A host name is a name in the network's DNS, so the cloud rejects the second machine in the middle of the " +
      'apply. Existing machines keep their names, so a prefix helps only in the cluster that is created later. If both ' +
      'are in the lock, this is a warning.',
    fix: 'set a unique `hostnamePrefix` in the new cluster',
    source: 'the documentation of Compute Cloud: network interfaces',
  }),
  sharedAddress: defineFinding('yandex', {
    code: 'KV7127',
    level: 'error',
    advice: true,
    title: 'machines of two clusters in one network have the same private address',
    explanation:
      'Masters get the addresses of their subnets from index 10, and workers from index 20. The cloud rejects ' +
      'the second machine with an address in the middle of the apply. If both are in the lock, this is a warning.',
    fix: 'set `addressOffset` in the new cluster, or give it its own subnets',
    source: 'the documentation of Virtual Private Cloud: addresses',
  }),
  missingDisk: defineFinding('yandex', {
    code: 'KV7128',
    level: 'error',
    advice: true,
    title: 'a machine config uses a disk that no stack creates',
    explanation:
      'A master has a boot disk and an etcd disk, and a worker only a boot disk. The setup of a machine that ' +
      'lacks a disk fails after the machine has been created.',
    fix: 'remove the part and raise `bootDiskSize`, or acknowledge this if you attach the disk yourself',
    source: 'kvorum',
  }),
  noInternet: defineFinding('yandex', {
    code: 'KV7129',
    level: 'error',
    advice: true,
    title: 'machines have no route to the Internet',
    explanation:
      'Without a NAT gateway or a public address, a machine cannot download packages, binaries or images. It is ' +
      'not reported if it has a proxy.',
    fix: 'remove `natGateway: false` or set `publicAddresses`; acknowledge this if the machines need no downloads, or have another route or mirrors',
    source: 'the documentation of Virtual Private Cloud: routing',
  }),
  blockedPodNetwork: defineFinding('yandex', {
    code: 'KV7130',
    level: 'error',
    advice: true,
    title: 'the traffic of the Pod network does not pass between the machines',
    explanation:
      'Of the Pod traffic from workers, the masters admit only the UDP ports in `podNetworkPorts`, and the cloud has no ' +
      'routes for Pod addresses. Pods on workers then cannot reach those on masters, such as the first CoreDNS.',
    fix: 'let Calico use VXLAN for all traffic, and set `podNetworkPorts: [4789]`',
    source: "the network requirements of Calico; the library's security groups",
  }),
  partialLabels: defineFinding('yandex', {
    code: 'KV7131',
    level: 'warning',
    title: 'some cloud resources cannot have a label',
    explanation:
      'Labels of machines, disks and security groups may contain `.`, `/`, `\\` and `@`. Those of networks and load ' +
      'balancers may not, so these resources get only the other labels.',
    fix: 'replace these characters with - or _. For labels of Kubernetes nodes, use nodeLabels of masters or workers',
    source: 'the API reference of Yandex Cloud',
  }),
} as const;
