import { defineFinding } from '../../../core/errors/finding-type';

/** Codes of kubeadm clusters as a whole. */
export const CLUSTER = {
  noEndpoint: defineFinding('kubeadm', {
    code: 'KV6601',
    level: 'error',
    title: 'a cluster with several masters has no endpoint',
    explanation:
      'The address of the API is in every kubeconfig and in the certificates. If it is the address of a single ' +
      'master, the whole cluster fails with that master, and a later change affects every node.',
    fix: 'give the cluster an endpoint, for example endpoint: new NodeLocalEndpoint({ ... })',
    source: 'kubeadm',
  }),
  noHosts: defineFinding('kubeadm', {
    code: 'KV6602',
    level: 'error',
    title: 'the hosts of a kubeadm cluster are unknown',
    explanation: 'Each host gets its own machine config, which contains the names of all hosts.',
    fix: 'set the hosts, for example infrastructure: new ExistingHosts({ masters: [...] })',
    source: 'kvorum',
  }),
  arbiter: defineFinding('kubeadm', {
    code: 'KV6603',
    level: 'error',
    title: 'kubeadm does not support an arbiter',
    explanation: 'kubeadm runs etcd only on masters. Two masters need an external etcd.',
    fix: 'set replicas to 3, or use an external etcd: etcd: { external: ... }',
    source: 'kubeadm',
  }),
  subnets: defineFinding('kubeadm', {
    code: 'KV6604',
    level: 'error',
    title: 'networks of the cluster overlap',
    explanation:
      'The networks of Pods, Services and hosts must be disjoint. kubeadm accepts an overlap, but some connections ' +
      'then reach the wrong destination.',
    fix: 'choose networks that do not overlap',
    source: 'kubeadm, Kubernetes',
  }),
  ownedFlag: defineFinding('kubeadm', {
    code: 'KV6605',
    level: 'error',
    title: 'a component flag is already set by kvorum',
    explanation:
      'The flag is derived from another option of the cluster. If it was written twice, one of the values would ' +
      'silently win.',
    fix: 'set the option from the message, or leave the flag out',
    source: 'kvorum',
  }),
  anonymous: defineFinding('kubeadm', {
    code: 'KV6606',
    level: 'error',
    title: 'the API server would reject anonymous health checks',
    explanation:
      'Load balancers, and hosts that wait for a master before they join, request /livez and /readyz without ' +
      'credentials. With --anonymous-auth=false the status is 401, and no API server counts as healthy.',
    fix: 'leave the flag out: from Kubernetes 1.34 on, anonymous requests are only allowed on the health pages',
    source: 'kube-apiserver; kubernetes issue 43784',
  }),
  bootstrap: defineFinding('kubeadm', {
    code: 'KV6607',
    level: 'error',
    advice: true,
    title: 'the first master still creates a new cluster',
    explanation:
      "With phase: 'bootstrap', the first master creates a control plane on its first boot if no API server " +
      'answers at the endpoint. If it is rebuilt later while the others cannot be reached, it would create a ' +
      'second cluster. This is a warning until the lock has the cluster.',
    fix: "set phase: 'steady' as soon as all masters are Ready; acknowledge this only while you rebuild all of them",
    source: 'kvorum',
  }),
  sharedSecrets: defineFinding('kubeadm', {
    code: 'KV6608',
    level: 'error',
    title: 'two clusters have the same secrets',
    explanation:
      'With the same CA, the administrator of one cluster is also the administrator of the other, and a host can ' +
      'join the wrong one.',
    fix: 'create separate secrets for each cluster: kvorum secrets init DIR',
    source: 'kvorum',
  }),
  noTimeSync: defineFinding('kubeadm', {
    code: 'KV6609',
    level: 'warning',
    title: 'time synchronization is not configured on a host',
    explanation:
      'Certificates from a host with a wrong clock are not valid on other hosts, and etcd warns about differing ' +
      'clocks.',
    fix: 'add new TimeSync({ servers: [...] }) to the parts of all hosts',
    source: 'etcd, Kubernetes',
  }),
  badNetwork: defineFinding('kubeadm', {
    code: 'KV6610',
    level: 'error',
    title: 'the manifest of the Pod network is invalid',
    explanation: 'It is applied unchanged when the first API server answers. Without it no node becomes Ready.',
    fix: 'pass the YAML of a manifest, or its absolute path on the first master',
    source: 'kvorum',
  }),
  otherPodSubnet: defineFinding('kubeadm', {
    code: 'KV6611',
    level: 'error',
    title: 'the Pod network of the manifest differs from that of the cluster',
    explanation:
      'Nodes get their parts of podSubnet, and only podSubnet is checked against the hosts and the Services. With another ' +
      "network, flannel's Pods cannot reach each other, Cilium's default pool 10.0.0.0/8 cuts off the hosts in that " +
      "range, and Calico's operator installs nothing.",
    fix: 'use the same network in podSubnet and in the manifest',
    source: "flannel; the Helm chart of Cilium; Calico's operator",
  }),
  noToolImage: defineFinding('kubeadm', {
    code: 'KV6612',
    level: 'error',
    title: 'the etcd backup has no image for its tools',
    explanation: 'The Kubernetes images contain no shell, which the backup needs to check, count and copy.',
    fix: 'set an image with a shell and curl: new Kubeadm({ toolImage: ... })',
    source: 'kvorum',
  }),
  noEtcdClient: defineFinding('kubeadm', {
    code: 'KV6613',
    level: 'error',
    title: 'the masters have no certificate for the external etcd',
    explanation: 'kubeadm creates one only for an etcd on the masters.',
    fix: 'pass the CA, the certificate and its key: new Kubeadm({ etcdClient: { ca, certificate, key } })',
    source: 'kubeadm',
  }),
  badLabel: defineFinding('kubeadm', {
    code: 'KV6614',
    level: 'error',
    title: 'a host has the label of the control plane',
    explanation:
      'kubeadm gives this label to the masters. Upgrades, backups and runbooks treat every node that has it as a master.',
    fix: 'remove the label',
    source: 'kubeadm',
  }),
  addressOfOneHost: defineFinding('kubeadm', {
    code: 'KV6636',
    level: 'error',
    advice: true,
    title: 'a flag for all masters has the address of one host',
    explanation:
      'All masters share the ClusterConfiguration. On the other masters the component cannot listen on that ' +
      'address, or advertises the wrong host, as soon as they join or are upgraded.',
    fix: 'use 0.0.0.0, or set the address of each master with a kubeadm patch',
    source: 'kubeadm issues 3186 and 1468',
  }),
  otherFolders: defineFinding('kubeadm', {
    code: 'KV6690',
    level: 'warning',
    title: 'no runbooks are generated, because they do not support a directory of the cluster',
    explanation:
      'Runbooks back up /etc/kubernetes, so the certificates must be below it. The paths of the certificates and ' +
      'of the etcd data must not need quotes in a shell.',
    fix: 'move the directory on each master, or acknowledge that there are no runbooks',
    source: 'kvorum',
  }),
  policyNotMounted: defineFinding('kubeadm', {
    code: 'KV6691',
    level: 'error',
    title: 'the audit policy is not mounted into the API server',
    explanation: 'The API server runs in a Pod, and does not start if it cannot read the file of audit-policy-file.',
    fix: 'add the file or its folder to apiServer.extraVolumes, or leave the flag out',
    source: 'kube-apiserver',
  }),
  badFile: defineFinding('kubeadm', {
    code: 'KV6615',
    level: 'error',
    title: 'a file for the API server is invalid',
    explanation: 'Each file needs a different flag and a different path.',
    fix: 'give each file a unique flag and path',
    source: 'kvorum',
  }),
  badGate: defineFinding('kubeadm', {
    code: 'KV6616',
    level: 'error',
    title: 'this version of kubeadm rejects a feature gate',
    explanation:
      'A gate exists only in some versions. Once it is generally available, only its default is supported, and a later version removes it.',
    fix: 'leave the gate out',
    source: 'kubeadm',
  }),
  oldEtcd: defineFinding('kubeadm', {
    code: 'KV6617',
    level: 'error',
    title: 'the external etcd is too old for kubeadm',
    explanation:
      'kubeadm checks the version of an external etcd first. Current patch releases require 3.5.24; ' +
      'earlier ones accept less, but could then not be upgraded.',
    fix: 'update the etcd first',
    source: 'kubeadm',
  }),
  unknownFlag: defineFinding('kubeadm', {
    code: 'KV6618',
    level: 'error',
    title: 'a component does not have this flag or admission plugin',
    explanation:
      'The component exits at startup on each master that is built or upgraded. Kubernetes minor versions add and remove flags.',
    fix: 'remove it. If you are upgrading, apply the removal first',
    source: 'Kubernetes',
  }),
  subnetSize: defineFinding('kubeadm', {
    code: 'KV6620',
    level: 'error',
    title: 'kubeadm rejects the size of a network',
    explanation:
      'The network of the Services must be a /12 to /28. The network of the Pods must hold at least one network ' +
      'of a node, by default a /24, and at most 65536 of them.',
    fix: 'choose a network of an allowed size',
    source: 'kubeadm',
  }),
  noPodNetwork: defineFinding('kubeadm', {
    code: 'KV6621',
    level: 'error',
    advice: true,
    title: 'some hosts get no network for their Pods',
    explanation:
      'Each node gets a part of podSubnet, by default a /24, and flannel does not start on a node without one. ' +
      'podSubnet cannot be changed later.',
    fix: 'choose a larger podSubnet, or smaller parts with node-cidr-mask-size of the controller manager',
    source: 'kube-controller-manager, flannel',
  }),
  fewPodNetworks: defineFinding('kubeadm', {
    code: 'KV6622',
    level: 'warning',
    title: 'the network of the Pods has no room for another host',
    explanation:
      'Each node gets a part of podSubnet, by default a /24, and podSubnet cannot be changed later. It does not ' +
      'matter to a Pod network that assigns addresses itself, as Calico does.',
    fix: 'choose a larger podSubnet, or smaller parts with node-cidr-mask-size of the controller manager',
    source: 'kube-controller-manager',
  }),
  etcdFlag: defineFinding('kubeadm', {
    code: 'KV6623',
    level: 'error',
    title: 'etcd rejects the value of a flag',
    explanation: 'etcd exits at once, on every master that gets the value.',
    fix: 'give the flag an allowed value',
    source: 'etcd',
  }),
  unmountedFile: defineFinding('kubeadm', {
    code: 'KV6624',
    level: 'error',
    advice: true,
    title: 'the API server needs a file that is not in its Pod',
    explanation:
      'The API server sees only what is mounted into its Pod, and does not start if it cannot read a file that ' +
      'its configuration names.',
    fix: 'add the file to `files`, without a flag, or its folder to `folders`',
    source: 'kube-apiserver',
  }),
  kubeletSettings: defineFinding('kubeadm', {
    code: 'KV6625',
    level: 'error',
    title: 'the kubelet rejects a combination of its settings',
    explanation: 'kubeadm does not check them. The kubelet exits at once, and the host never joins.',
    fix: 'add or change the setting that the message names',
    source: 'kubelet',
  }),
  kubeProxySettings: defineFinding('kubeadm', {
    code: 'KV6670',
    level: 'error',
    title: 'kube-proxy rejects its settings',
    explanation: 'kubeadm does not check them. kube-proxy exits at once, and Services stop following their Pods.',
    fix: 'change the setting that the message names',
    source: 'kube-proxy',
  }),
  coreDnsSettings: defineFinding('kubeadm', {
    code: 'KV6671',
    level: 'error',
    title: 'a CoreDNS setting would break DNS',
    explanation:
      "CoreDNS exits if it forwards queries to itself. A stub domain that overlaps the cluster's domain takes the queries " +
      'for Services. A ConfigMap coredns in the program would overwrite the settings.',
    fix: 'change the setting that the message names',
    source: 'kvorum',
  }),
  kubeletNeeds: defineFinding('kubeadm', {
    code: 'KV6626',
    level: 'warning',
    title: 'the kubelet needs something that no part of the machine provides',
    explanation:
      'With protectKernelDefaults the kubelet exits unless six kernel parameters have its values. It also exits ' +
      'if a cgroup for reserved resources does not exist. Acknowledge this if your image provides them.',
    fix: 'add what the message names',
    source: 'kubelet',
  }),
  auditDisk: defineFinding('kubeadm', {
    code: 'KV6628',
    level: 'warning',
    title: 'the audit log can fill the system disk of the masters',
    explanation:
      'The log takes up to maxSize times (maxBackups + 1). On a full disk the kubelet evicts Pods, and an etcd ' +
      'on the same disk stops.',
    fix: "add a DataDisk with mountPoint: '/var/log/kubernetes' to the masters, or acknowledge that there is room",
    source: 'kvorum',
  }),
  idleOption: defineFinding('kubeadm', {
    code: 'KV6629',
    level: 'error',
    title: 'an option has no effect in this cluster',
    explanation: 'It belongs to something that the cluster does not have.',
    fix: 'leave it out, or add what the message names',
    source: 'kvorum',
  }),
  missingFlag: defineFinding('kubeadm', {
    code: 'KV6630',
    level: 'error',
    title: 'a flag of the API server needs another one',
    explanation:
      'The API server exits at once if OIDC lacks its issuer or client, if a mode of authorization and its file do ' +
      'not come together, or if an admission plugin lacks its configuration.',
    fix: 'add the flag that the message names',
    source: 'kube-apiserver',
  }),
  lateFormat: defineFinding('kubeadm', {
    code: 'KV6631',
    level: 'error',
    title: 'this version of the API server cannot read a file',
    explanation: 'Examples in the documentation of Kubernetes have the apiVersion of its latest release.',
    fix: 'write the apiVersion that the message allows',
    source: 'kube-apiserver',
  }),
  fewPodAddresses: defineFinding('kubeadm', {
    code: 'KV6632',
    level: 'warning',
    title: 'a node accepts more Pods than it has addresses',
    explanation:
      'The scheduler fills a node up to maxPods, and Pods that get no address stay in ContainerCreating. It does ' +
      'not matter to a Pod network that assigns addresses itself, as Calico does.',
    fix: 'lower maxPods, or give the nodes larger networks with node-cidr-mask-size of the controller manager',
    source: 'kubelet, kube-controller-manager',
  }),
  notInstallable: defineFinding('kubeadm', {
    code: 'KV6633',
    level: 'error',
    title: 'apply.sh cannot set up a host of the cluster',
    explanation:
      'If one host runs Debian or Ubuntu, apply.sh connects to every host by its address, and runs its installer. ' +
      'Without `phase`, it also connects to hosts that boot from Ignition configs, to join them.',
    fix: 'give every host a fixed address, and MachineOs.debian() or MachineOs.ubuntu()',
    source: 'kvorum',
  }),
  oidcWithOwnFile: defineFinding('kubeadm', {
    code: 'KV6637',
    level: 'error',
    title: '`oidc` is combined with an authentication file of the program',
    explanation:
      'The API server reads only one AuthenticationConfiguration, and `oidc` is written into that of kvorum.',
    fix: 'remove the file, or leave `oidc` out and add the issuer to `jwt` in the file',
    source: 'kube-apiserver',
  }),
  containerdSettings: defineFinding('kubeadm', {
    code: 'KV6638',
    level: 'error',
    title: "a host's containerd settings cannot work",
    explanation: 'The container runtime would ignore them, or would not start containers with them.',
    fix: 'change the setting that the message names',
    source: 'containerd',
  }),
  overwrittenConfig: defineFinding('kubeadm', {
    code: 'KV6639',
    level: 'error',
    advice: true,
    title: "the program's containerd config is overwritten",
    explanation: 'A packaged containerd gets the generated config for its version before each start.',
    fix:
      'remove the file, and set `containerd` of the host or its group. With that option, the host also imports ' +
      '/etc/containerd/conf.d/*.toml',
    source: 'kvorum',
  }),
  unreadDropIn: defineFinding('kubeadm', {
    code: 'KV6640',
    level: 'error',
    advice: true,
    title: "a host's containerd config does not import a drop-in file",
    explanation: 'Only hosts that have the option `containerd` import /etc/containerd/conf.d/*.toml.',
    fix: 'set `containerd: {}` for the host or its group',
    source: 'kvorum',
  }),
  replacingDropIn: defineFinding('kubeadm', {
    code: 'KV6641',
    level: 'error',
    advice: true,
    title: 'a drop-in file discards the CRI settings of containerd',
    explanation:
      "In containerd 1.x, an imported file replaces a plugin's whole section. The cgroup driver, the pause image and " +
      'the registry mirrors are lost unless the file repeats them.',
    fix: 'move the settings to `containerd.runtimes` or `containerd.config` of the host or its group',
    source: 'containerd',
  }),
} as const;
