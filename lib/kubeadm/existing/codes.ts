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
};
