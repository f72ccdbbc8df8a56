import { defineFinding } from '../../core/errors/finding-type';

/** The codes for hand-written kubeadm configurations. */
export const KUBEADM_FILE = {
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
    level: 'warning',
    title: 'a flag names a file that is not mounted into the Pod',
    explanation:
      'A component sees only its own volumes. Unless a patch mounts the file, the component exits at startup.',
    fix: 'add the file or its folder to extraVolumes',
    source: "kubeadm's static Pods",
  }),
};
