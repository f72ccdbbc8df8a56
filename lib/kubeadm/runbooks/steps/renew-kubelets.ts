import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import { renewKubelets as renewBy } from '../../../runbooks/procedures/renew-kubelets';
import { kubeadmApi } from '../../facts/kubeadm-api';
import type { KubeadmRunbookCluster } from '../cluster';
import source from './renew-kubelets.sh';

const BASH = new BashFile(source);

/** Script lines for a master that use kubeadm to sign a kubelet certificate. */
export function signKubelet(cluster: KubeadmRunbookCluster): string {
  return BASH.lines('sign_kubelet', { api: kubeadmApi(cluster), pki: cluster.pki });
}

/** Issues new certificates to kubelets that were off when their certificates were due for renewal. */
export function renewKubelets(cluster: KubeadmRunbookCluster): Procedure {
  return renewBy(cluster, signKubelet(cluster));
}
