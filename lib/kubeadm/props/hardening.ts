import type { ClusterContext } from '../../roles/cluster-context';
import type { DistributionInput } from '../../roles/roles';
import type { KubeadmProps } from './kubeadm-props';
import type { ClusterNetwork } from './network/cluster-network';
import { workloadNamespaces } from './network/manifest';

/** The option `hardening`, with what follows from the rest of the program. */
export interface Hardening {
  /** The namespaces to which Pod Security does not apply, in alphabetical order. */
  readonly exemptNamespaces: readonly string[];
}

/** The hardening of a cluster; undefined if it has none. */
export function hardeningOf(
  { chart }: ClusterContext,
  { etcd }: DistributionInput,
  { hardening = false, network }: KubeadmProps,
): Hardening | undefined {
  if (hardening === false) return undefined;
  const own = hardening === true ? [] : (hardening.exemptNamespaces ?? []);
  const backup = etcd?.external === undefined ? etcd?.backup : undefined;
  const ofBackup = backup === undefined ? [] : [backup.namespace ?? chart.namespace ?? 'default'];
  return { exemptNamespaces: [...new Set(['kube-system', ...networkNamespaces(network), ...ofBackup, ...own])].sort() };
}

/** A manifest in an image cannot be read here. Those of Calico and Cilium use kube-system. */
function networkNamespaces({ text, path = '' }: ClusterNetwork): readonly string[] {
  if (text !== undefined) return workloadNamespaces(text);
  return path.includes('flannel') ? ['kube-flannel'] : [];
}
