import { App, Chart, Include, JsonPatch } from 'cdk8s';
import { ClusterNetwork } from 'kvorum/kubeadm';

export function calico(): ClusterNetwork {
  const podSubnet = '10.244.0.0/16';
  const chart = new Chart(new App(), 'calico');
  const { apiObjects } = new Include(chart, 'calico', { url: 'calico.yaml' });
  const env = '/spec/template/spec/containers/0/env/-';
  apiObjects
    .find(({ kind }) => kind === 'DaemonSet')
    ?.addJsonPatch(
      JsonPatch.add(env, { name: 'CALICO_IPV4POOL_CIDR', value: podSubnet }),
      JsonPatch.add(env, { name: 'IP_AUTODETECTION_METHOD', value: 'kubernetes-internal-ip' }),
    );
  return ClusterNetwork.chart(chart, { podSubnet });
}
