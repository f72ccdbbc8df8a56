/** The key of the label and of the taint that kubeadm gives to a master. */
export const MASTER_ROLE = 'node-role.kubernetes.io/control-plane';

/** The label with which kubeadm keeps a master out of the load balancers of Services. */
export const NO_BALANCERS_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers';

/** The label by which the scheduler spreads Pods. */
export const ZONE_LABEL = 'topology.kubernetes.io/zone';

// Labels below these domains decide what runs on a node. A kubelet may set only some of them on itself.
const RESERVED = /(?:^|\.)(?:kubernetes|k8s)\.io\//;
const OPEN =
  /^(?:(?:[^/]+\.)?(?:kubelet|node)\.kubernetes\.io\/|topology\.kubernetes\.io\/(?:region|zone)$|kubernetes\.io\/(?:hostname|arch|os)$)/;

/** Whether a kubelet may not register with a label, which is given as `KEY` or `KEY=VALUE`. False for a taint. */
export function isReservedLabel(label: string): boolean {
  const [key = ''] = label.split('=');
  return !label.includes(':') && RESERVED.test(key) && !OPEN.test(key);
}

/** A starting kubelet sets these labels to the values in its flags. It sets others only when it registers. */
export const RESTORED_LABELS: readonly string[] = [
  ZONE_LABEL,
  'topology.kubernetes.io/region',
  'node.kubernetes.io/instance-type',
];
