import { App, Chart, Helm } from 'cdk8s';
import { ClusterNetwork } from 'kvorum/kubeadm';

export function cilium(version: string): ClusterNetwork {
  const chart = new Chart(new App(), 'cilium');
  new Helm(chart, 'cilium', {
    repo: 'https://helm.cilium.io',
    chart: 'cilium',
    version,
    releaseName: 'cilium',
    namespace: 'kube-system',
    values: { ipam: { mode: 'kubernetes' }, hubble: { enabled: false } },
  });
  return ClusterNetwork.chart(chart, { podSubnet: '10.244.0.0/16' });
}
