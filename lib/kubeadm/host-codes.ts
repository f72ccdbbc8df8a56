import { defineFinding } from '../core/finding-type';

/** Codes of what runs on the hosts of a kubeadm cluster: Kubernetes itself, its programs, the container runtime. */
export const HOST = {
  unfinishedVersion: defineFinding('kubeadm', {
    code: 'KV6510',
    level: 'error',
    title: 'the version of Kubernetes is invalid, or has no patch version',
    explanation:
      "The images of the control plane, the programs on the hosts and kubeadm's configuration must have the same " +
      'version. Without the patch version, kubeadm looks up the newest one on the Internet, and hosts may get ' +
      'different versions.',
    fix: "set the full version, for example KubernetesVersion.of('1.36.3')",
    source: 'kubeadm',
  }),
  unknownVersion: defineFinding('kubeadm', {
    code: 'KV6511',
    level: 'error',
    title: 'the library does not support kubeadm clusters of this Kubernetes version',
    explanation:
      'kubeadm reads the configuration format kubeadm.k8s.io/v1beta4 since 1.31. Images, feature gates and flags ' +
      'are known up to the newest version in the message.',
    fix: 'choose a version from the message',
    source: 'kubeadm',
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
  programsOfOtherVersion: defineFinding('kubeadm', {
    code: 'KV6531',
    level: 'error',
    title: 'the programs are downloaded from the folder of another version',
    explanation:
      'kubeadm supports its own minor version and the one before, and a kubelet must not be newer than the API ' +
      'server. The hashes do not reveal the mistake, because they match the files of any version.',
    fix: "use the folder of the cluster's version, and the hashes of its files",
    source: 'kubeadm; the version skew policy of Kubernetes',
  }),
} as const;
