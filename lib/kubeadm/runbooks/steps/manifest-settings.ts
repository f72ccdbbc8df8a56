import { BashFile } from '../../../runbooks/bash-file';
import type { ClusterVersion } from '../../facts/kubeadm-api';
import { kubeadmApi } from '../../facts/kubeadm-api';
import { PATCHES } from '../../facts/paths';
import { PLAN_PATCHES, printPlannedPatches } from '../settings/metrics';
import source from './manifest-settings.sh';

const BASH = new BashFile(source);

/** What kubeadm writes manifests from, in addition to the `ClusterConfiguration`. */
export interface ManifestScope {
  /** The folder with kubeadm patches. */
  readonly patches: string | undefined;
  /** Whether it also writes the manifest of etcd, or only that. The API is not needed then. */
  readonly hasEtcd: boolean | 'only';
}

/**
 * Lines for a master that print its `InitConfiguration`, as the next document after the `ClusterConfiguration` in `$settings`.
 * kubeadm must write the manifests to `$new`.
 */
export function printInitConfiguration(cluster: ClusterVersion, patches?: string): string {
  const lines = printForFolder(cluster, patches, '$new');
  return patches === PATCHES ? `${PLAN_PATCHES}\n${lines}` : lines;
}

function printForFolder(cluster: ClusterVersion, patches: string | undefined, folder: string): string {
  const ofHost = BASH.lines('this_host', { api: kubeadmApi(cluster) });
  if (patches === undefined) return ofHost;
  const ofPatches = patches === PATCHES ? printPlannedPatches(folder) : BASH.lines('with_patches', { folder: patches });
  return `${ofHost}\n${ofPatches}`;
}

const OTHER_PODS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** Lines for a master that list the settings of its manifests in `$scratch/running`, set `stored`, and define `list_planned`. */
export function defineComparison(cluster: ClusterVersion, { patches, hasEtcd }: ManifestScope): string {
  const hasOthers = hasEtcd !== 'only';
  return BASH.lines('define_comparison', {
    pods: [...(hasOthers ? OTHER_PODS : []), ...(hasEtcd === false ? [] : ['etcd'])].join(' '),
    find_stored: hasOthers ? BASH.lines('find_stored') : '',
    plan_patches: patches === PATCHES ? PLAN_PATCHES : '',
    this_host: printForFolder(cluster, patches, '$folder'),
    plan_others: hasOthers ? BASH.lines('plan_others') : '',
    plan_etcd: hasEtcd === false ? '' : BASH.lines('plan_etcd'),
  });
}

/** Lines that set `wanted` to `$configuration`, with the Kubernetes version of `$stored`. */
export const FIND_WANTED = BASH.lines('find_wanted');
