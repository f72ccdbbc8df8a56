/** The first Kubernetes minor version whose kubeadm supports v1beta4. */
const FIRST_WITH_V1BETA4 = 31;

/** The first one whose kubeadm no longer reads v1beta3. */
export const FIRST_WITHOUT_V1BETA3 = 37;

/** A cluster, as far as its version matters. */
export interface ClusterVersion {
  readonly kubernetes: string;
}

/** The API version in which this cluster's kubeadm reads its configuration. */
export function kubeadmApi({ kubernetes }: ClusterVersion): string {
  return Number(kubernetes.split('.')[1]) >= FIRST_WITH_V1BETA4 ? 'v1beta4' : 'v1beta3';
}
