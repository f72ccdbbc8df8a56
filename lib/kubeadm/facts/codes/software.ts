import { defineFinding } from '../../../core/errors/finding-type';

/** Codes of the software that a kubeadm cluster runs. */
export const SOFTWARE = {
  noDefault: defineFinding('kubeadm', {
    code: 'KV6660',
    level: 'error',
    title: 'the Kubernetes binaries or the container runtime do not follow from the operating system',
    explanation:
      '`programs` and `runtime` have defaults on Debian, Ubuntu and Flatcar, and for images that contain the software. ' +
      'All hosts of a cluster use the same ones.',
    fix: 'set programs and runtime of Kubeadm, or declare what your image has with `contains` of its MachineOs',
    source: 'kvorum',
  }),
  noServiceProxy: defineFinding('kubeadm', {
    code: 'KV6661',
    level: 'warning',
    title: 'kube-proxy is turned off, but the Pod network does not replace it',
    explanation:
      'Without kube-proxy or a replacement, no Service address works. That includes the cluster DNS, and the address ' +
      'at which Pods reach the API.',
    fix: 'remove kubeProxy: false, or use a Pod network that replaces kube-proxy',
    source: 'kvorum',
  }),
} as const;
