import { defineFinding } from '../../core/errors/finding-type';

/** The codes for hand-written kubeadm configurations. */
export const KUBEADM_FILE = {
  rejected: defineFinding('kubeadm', {
    code: 'KV6634',
    level: 'error',
    title: 'kubeadm rejects its configuration file',
    explanation: '`kubeadm init` and `kubeadm join` stop before they do anything.',
    fix: 'write a value that is allowed',
    source: 'kubeadm config validate',
  }),
  editedPod: defineFinding('kubeadm', {
    code: 'KV6635',
    level: 'warning',
    title: 'a static Pod differs from the one that kubeadm writes',
    explanation:
      '`kubeadm upgrade` writes the manifest again from the ClusterConfiguration, and manual edits are lost. Acknowledge ' +
      'this if your kubeadm patches make the difference.',
    fix: 'move the edit to extraArgs, extraEnvs or extraVolumes of the ClusterConfiguration, or to a kubeadm patch',
    source: "kubeadm's static Pods",
  }),
  ignoredField: defineFinding('kubeadm', {
    code: 'KV6950',
    level: 'warning',
    title: 'kubeadm ignores a field of its configuration',
    explanation: 'kubeadm init only warns about an unknown field, and uses the default of the one that was meant.',
    fix: 'correct the name, or remove the field',
    source: 'kubeadm config validate',
  }),
  notMounted: defineFinding('kubeadm', {
    code: 'KV6951',
    level: 'error',
    advice: true,
    title: 'a flag names a file that is not mounted into the Pod',
    explanation:
      'A component sees only its own volumes. Unless a patch mounts the file, the component exits at startup.',
    fix: 'add the file or its folder to extraVolumes',
    source: "kubeadm's static Pods",
  }),
  apiReference: defineFinding('kubeadm', {
    code: 'KV6952',
    level: 'error',
    title: 'a static Pod refers to an object of the API',
    explanation:
      'From 1.34 on, the kubelet does not start such a Pod, unless the gate PreventStaticPodAPIReferences is off. 1.37 has removed that gate. For earlier versions this is a warning.',
    fix: 'put the value into a file on the host, and mount it with hostPath',
    source: 'the changelog of Kubernetes 1.37',
  }),
  ipvs: defineFinding('kubeadm', {
    code: 'KV6953',
    level: 'warning',
    title: 'kube-proxy uses the deprecated mode ipvs',
    explanation: 'The mode is deprecated since Kubernetes 1.35, and is planned to be off by default in 1.40.',
    fix: 'set mode to nftables, or to iptables on kernels before 5.13',
    source: 'the changelogs of Kubernetes 1.35 and 1.37',
  }),
};
