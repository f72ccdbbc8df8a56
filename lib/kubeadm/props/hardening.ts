import type { KubeadmProps } from './kubeadm-props';
import type { ClusterNetwork } from './network/cluster-network';
import { workloadNamespaces } from './network/manifest';

/** The option `hardening`, with what follows from the rest of the program. */
export interface Hardening {
  /** The namespaces to which Pod Security does not apply, in alphabetical order. */
  readonly exemptNamespaces: readonly string[];
}

/**
 * The hardening of a cluster; undefined if it has none.
 *
 * @param ofJobs The namespaces that the cluster's own etcd jobs need.
 */
export function hardeningOf(
  { hardening = true, network }: KubeadmProps,
  ofJobs: readonly string[],
): Hardening | undefined {
  if (hardening === false) return undefined;
  const own = hardening === true ? [] : (hardening.exemptNamespaces ?? []);
  return { exemptNamespaces: [...new Set(['kube-system', ...networkNamespaces(network), ...ofJobs, ...own])].sort() };
}

/** A manifest in an image cannot be read here. Those of Calico and Cilium use kube-system. */
function networkNamespaces({ text, path = '' }: ClusterNetwork): readonly string[] {
  if (text !== undefined) return workloadNamespaces(text);
  return path.includes('flannel') ? ['kube-flannel'] : [];
}
