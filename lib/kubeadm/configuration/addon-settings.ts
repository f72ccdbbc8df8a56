import { METRICS_PORTS } from '../facts/metrics';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmProps } from '../props/kubeadm-props';
import type { CoreDnsOptions } from '../props/core-dns';
import type { KubeProxyOptions } from '../props/kube-proxy';

/** The fields of the KubeProxyConfiguration that the program sets. Undefined if the cluster has no kube-proxy. */
export function kubeProxyFields({ kubeProxy = {}, exposeMetrics }: KubeadmProps): KubeProxyOptions | undefined {
  if (kubeProxy === false) return undefined;
  return {
    ...(typeof kubeProxy === 'string' ? { mode: kubeProxy } : kubeProxy),
    // All nodes share this file, and kube-proxy ignores the flag for this field.
    ...(exposeMetrics === true && { metricsBindAddress: `0.0.0.0:${METRICS_PORTS['kube-proxy']}` }),
  };
}

/** The program's settings of CoreDNS. Undefined if the cluster has no CoreDNS. */
export function coreDnsOptions({ coreDns = true }: KubeadmProps): CoreDnsOptions | undefined {
  if (coreDns === false) return undefined;
  return coreDns === true ? {} : coreDns;
}

/** The ports at which the masters serve metrics to other hosts, by component. */
export function metricsPorts({ props, input }: ClusterPlan): Readonly<Record<string, number>> {
  if (props.exposeMetrics !== true) return {};
  const absent = [input.etcd?.external !== undefined && 'etcd', props.kubeProxy === false && 'kube-proxy'];
  return Object.fromEntries(Object.entries(METRICS_PORTS).filter(([component]) => !absent.includes(component)));
}
