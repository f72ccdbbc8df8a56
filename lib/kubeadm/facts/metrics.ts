/** The TCP ports at which the components serve their metrics. */
export const METRICS_PORTS = {
  etcd: 2381,
  'kube-proxy': 10249,
  'kube-controller-manager': 10257,
  'kube-scheduler': 10259,
} as const;

/**
 * A variable of the scheduler that marks a `ClusterConfiguration` with `exposeMetrics`. All masters share that document, so
 * each one derives patches with its own address from the mark.
 */
export const METRICS_MARK = 'KVORUM_EXPOSE_METRICS';
