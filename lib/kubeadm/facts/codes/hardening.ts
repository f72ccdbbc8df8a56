import { defineFinding } from '../../../core/errors/finding-type';

/** Codes of the option `hardening`. */
export const HARDENING = {
  weakened: defineFinding('kubeadm', {
    code: 'KV6650',
    level: 'warning',
    title: 'a setting weakens the hardening of the cluster',
    explanation:
      "The program's own flags, files and kubelet settings take precedence over those of `hardening`. With this " +
      'one, a check of the CIS Kubernetes Benchmark fails, or Pods are less restricted.',
    fix: 'change the setting, or acknowledge the warning with your reason',
    source: 'CIS Kubernetes Benchmark 1.12',
  }),
  noKubeletCertificate: defineFinding('kubeadm', {
    code: 'KV6651',
    level: 'error',
    title: 'a kubelet would not get a serving certificate',
    explanation:
      'With `hardening`, API servers verify kubelets, and masters approve only requests for the planned name and ' +
      'address of a host. On a node without a certificate, `kubectl logs` and `kubectl exec` fail.',
    fix: 'give the host a fixed address, and leave serverTLSBootstrap on, or set hardening: false',
    source: 'kvorum',
  }),
  rejectedPods: defineFinding('kubeadm', {
    code: 'KV6652',
    level: 'error',
    advice: true,
    title: 'Pod Security would reject the Pods of an etcd job',
    explanation:
      'Backups, defragmentation and restores use the network and the files of a master, which the level `baseline` ' +
      'forbids. The CronJob is accepted, but never starts a Pod, unless its namespace is labeled as privileged.',
    fix: 'use the namespace kube-system, or add the namespace to hardening: { exemptNamespaces }',
    source: 'Kubernetes, Pod Security Standards',
  }),
} as const;
