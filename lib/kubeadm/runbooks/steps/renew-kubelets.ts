import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import { renewKubelets as renewBy } from '../../../runbooks/procedures/renew-kubelets';
import type { KubeadmRunbookCluster } from '../cluster';
import { kubeadmApi } from './new-master';
import source from './renew-kubelets.sh';

const BASH = new BashFile(source);

/** Lines for a master with which kubeadm signs for a kubelet. */
export function signKubelet(cluster: KubeadmRunbookCluster): string {
  return BASH.lines('sign_kubelet', { api: kubeadmApi(cluster) });
}

/** Gives kubelets new certificates that were off when they had to renew their own. */
export function renewKubelets(cluster: KubeadmRunbookCluster): Procedure {
  return renewBy(cluster, signKubelet(cluster));
}
