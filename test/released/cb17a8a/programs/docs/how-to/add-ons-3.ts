import type { KubeadmExtraArgs } from 'kvorum/kubeadm';

export const extraArgs: KubeadmExtraArgs = {
  controllerManager: { 'bind-address': '0.0.0.0' },
  scheduler: { 'bind-address': '0.0.0.0' },
  etcd: { 'listen-metrics-urls': 'http://0.0.0.0:2381' },
};
