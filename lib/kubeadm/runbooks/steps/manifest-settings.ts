import { BashFile } from '../../../runbooks/bash-file';
import type { ClusterVersion } from '../../facts/kubeadm-api';
import { kubeadmApi } from '../../facts/kubeadm-api';
import source from './manifest-settings.sh';

const BASH = new BashFile(source);

/** What kubeadm writes manifests from, in addition to the `ClusterConfiguration`. */
export interface ManifestScope {
  /** The folder with kubeadm patches. */
  readonly patches: string | undefined;
  /** Whether it also writes the manifest of etcd. */
  readonly hasEtcd: boolean;
}

/** Lines for a master that print its `InitConfiguration`, as the next document after a `ClusterConfiguration`. */
export function printInitConfiguration(cluster: ClusterVersion, patches?: string): string {
  const ofHost = BASH.lines('this_host', { api: kubeadmApi(cluster) });
  return patches === undefined ? ofHost : `${ofHost}\n${BASH.lines('with_patches', { folder: patches })}`;
}

/** Lines for a master that list the settings of its manifests in `$scratch/running`, set `stored`, and define `list_planned`. */
export function defineComparison(cluster: ClusterVersion, { patches, hasEtcd }: ManifestScope): string {
  return BASH.lines('define_comparison', {
    pods: `kube-apiserver kube-controller-manager kube-scheduler${hasEtcd ? ' etcd' : ''}`,
    this_host: printInitConfiguration(cluster, patches),
    plan_etcd: hasEtcd ? BASH.lines('plan_etcd') : '',
  });
}

/** Lines that set `wanted` to `$configuration`, with the Kubernetes version of `$stored`. */
export const FIND_WANTED = BASH.lines('find_wanted');
