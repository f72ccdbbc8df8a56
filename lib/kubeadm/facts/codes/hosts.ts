import { defineFinding } from '../../../core/errors/finding-type';

/** Codes of what runs on the hosts of a kubeadm cluster: Kubernetes itself, its binaries, the container runtime. */
export const HOST = {
  unfinishedVersion: defineFinding('kubeadm', {
    code: 'KV6510',
    level: 'error',
    title: 'the version of Kubernetes is invalid, or has no patch version',
    explanation:
      "The images of the control plane, the binaries on the hosts and kubeadm's configuration must have the same " +
      'version. Without the patch version, kubeadm looks up the newest one on the Internet, and hosts may get ' +
      'different versions.',
    fix: "set the full version, for example KubernetesVersion.of('1.36.3')",
    source: 'kubeadm',
  }),
  unknownVersion: defineFinding('kubeadm', {
    code: 'KV6511',
    level: 'error',
    title: 'the library does not support kubeadm clusters of this Kubernetes version',
    explanation: 'kubeadm reads the configuration format kubeadm.k8s.io/v1beta4 since 1.31.',
    fix: 'choose a version from the message',
    source: 'kubeadm',
  }),
  newerVersion: defineFinding('kubeadm', {
    code: 'KV6512',
    level: 'warning',
    title: 'the Kubernetes version is newer than the library',
    explanation:
      'Configurations and runbooks are written as for the newest version that the library knows, with its tags of etcd, CoreDNS ' +
      'and pause in lists of images. Unknown flags and feature gates are warnings.',
    fix: "update kvorum; until then, read the release's notes and acknowledge this",
    source: 'kvorum',
  }),
  unknownContainerd: defineFinding('kubeadm', {
    code: 'KV6521',
    level: 'error',
    title: 'this version of containerd does not work with these versions of Kubernetes',
    explanation:
      'The kubelet needs version 1 of the interface to container runtimes, which containerd has since 1.6. The ' +
      'version also determines the format of the configuration, which differs between containerd 1.x and 2.',
    fix: 'set the version in the host image, 1.6 or later',
    source: 'containerd, RELEASES.md',
  }),
  loginInClear: defineFinding('kubeadm', {
    code: 'KV6522',
    level: 'warning',
    title: 'the password of a mirror is sent without encryption',
    explanation:
      'Hosts send the login of a mirror when they pull. Over plain HTTP, anyone on the way can read the password, ' +
      'and pull private images with it.',
    fix: 'serve the mirror over HTTPS and remove plainHttp; `ca` takes a CA of your own',
    source: 'RFC 7617, section 4',
  }),
  mirrorBehindProxy: defineFinding('kubeadm', {
    code: 'KV6523',
    level: 'warning',
    title: 'a mirror is reached through the proxy',
    explanation:
      "Only the cluster's own addresses bypass the runtime's proxy. A mirror is usually an internal server, which a proxy " +
      'may not reach or allow. The hosts then try the original registry.',
    fix: 'set `useProxy` of the mirror: false for an internal server, true to keep the proxy',
    source: 'kvorum',
  }),
  issuerWithoutProxy: defineFinding('kubeadm', {
    code: 'KV6524',
    level: 'warning',
    title: 'the API servers reach the OIDC issuer without the proxy',
    explanation:
      "The runtime's proxy does not apply to the API servers. If they cannot fetch the issuer's keys, they still become " +
      'ready, but reject all its tokens.',
    fix: "set `apiServerProxy`. If the masters reach the issuer directly, add it to `noProxy` of the runtime's proxy instead",
    source: 'kvorum',
  }),
  clusterBehindProxy: defineFinding('kubeadm', {
    code: 'KV6525',
    level: 'error',
    title: 'the API servers would reach nodes or etcd through their proxy',
    explanation:
      "Only private addresses, the endpoint and the cluster's subnets bypass `apiServerProxy`. Requests to other nodes, such as " +
      'those of `kubectl logs`, and to an external etcd would go to the proxy.',
    fix: 'add their subnets or domains to `apiServerProxy.noProxy`',
    source: 'kvorum',
  }),
  programsOfOtherVersion: defineFinding('kubeadm', {
    code: 'KV6531',
    level: 'error',
    title: 'the binaries are downloaded from the folder of another version',
    explanation:
      'kubeadm supports its own minor version and the one before, and a kubelet must not be newer than the API ' +
      'server. The hashes do not reveal the mistake, because they match the files of any version.',
    fix: "use the folder of the cluster's version, and the hashes of its files",
    source: 'kubeadm; the version skew policy of Kubernetes',
  }),
  notInImage: defineFinding('kubeadm', {
    code: 'KV6700',
    level: 'error',
    advice: true,
    title: 'the program relies on software that the host image does not contain',
    explanation:
      'The hosts would boot, but never join. Flatcar and Fedora CoreOS have containerd, but no Kubernetes, CRI-O, haproxy ' +
      'or keepalived. The k8s stream of ALT Container OS has CRI-O and Kubernetes 1.22, but no haproxy or keepalived.',
    fix: 'choose another source for the software, or declare the contents of your own image with `contains` of its MachineOs',
    source: 'the package lists of Flatcar and Fedora CoreOS; the build recipes of ALT Container OS',
  }),
  otherVersionInImage: defineFinding('kubeadm', {
    code: 'KV6701',
    level: 'error',
    advice: true,
    title: 'the host image contains another version than the program expects',
    explanation:
      "kubeadm and the kubelet must have the cluster's version. The version of containerd determines the format of its " +
      'config: if the program and the image disagree, the config is written for the older one.',
    fix: 'correct the version, or declare the contents of your own image with `contains` of its MachineOs',
    source: 'the package lists of Flatcar; the build recipes of ALT Container OS',
  }),
  noCniPlugins: defineFinding('kubeadm', {
    code: 'KV6702',
    level: 'error',
    advice: true,
    title: 'the Pod network needs the standard CNI plugins, but nothing installs them',
    explanation:
      'flannel installs only its own plugin, which calls bridge, host-local and portmap. Without them the nodes become ' +
      'Ready, but no ordinary Pod starts, not even CoreDNS.',
    fix: "set `cniPlugins` in the runtime's options, or declare the contents of your own image with `contains` of its MachineOs",
    source: 'flannel, README',
  }),
  unlistedContainerd: defineFinding('kubeadm', {
    code: 'KV6703',
    level: 'warning',
    title: 'containerd does not list the downloaded release for this Kubernetes version',
    explanation:
      'The containerd project recommends the releases that it has tested with each Kubernetes version. Others may work.',
    fix: 'choose a release from the message',
    source: 'containerd, RELEASES.md',
  }),
  stackedAppArmorLabels: defineFinding('kubeadm', {
    code: 'KV6706',
    level: 'warning',
    title: "containerd's AppArmor profile denies signals on Ubuntu 25.10 and later",
    explanation:
      'These systems give a process that joins a container a stacked AppArmor label, which older profiles do not know. ' +
      'So `timeout` and `kill` fail there, and `nslookup` crashes.',
    fix: 'use ContainerRuntime.containerdRelease() with an allowed version, or acknowledge this if your package has the fix',
    source: 'containerd, issues 12886 and 13905',
  }),
  noBtrfs: defineFinding('kubeadm', {
    code: 'KV6704',
    level: 'error',
    advice: true,
    title: 'CRI-O has the btrfs storage driver, but the host has no btrfs filesystem',
    explanation: 'CRI-O does not start unless /var/lib/containers is on btrfs.',
    fix: "add a DataDisk with format: 'btrfs' for /var/lib/containers, or remove storageDriver",
    source: 'containers/storage',
  }),
  secretInNetwork: defineFinding('kubeadm', {
    code: 'KV6705',
    level: 'error',
    title: 'the Pod network contains a secret',
    explanation:
      'The manifest of the Pod network is a file that every user of the first master can read. Keys that a Helm chart ' +
      'generates also change at every synth.',
    fix: 'let the Pod network create its keys in the cluster, or move the object to a chart that you apply later',
    source: 'kvorum',
  }),
} as const;
