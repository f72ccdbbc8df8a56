import type { KubeadmHostGroup } from 'kvorum';

export const gpu: KubeadmHostGroup = {
  labels: { accelerator: 'nvidia' },
  taints: [{ key: 'nvidia.com/gpu', effect: 'NoSchedule' }],
  kubelet: { maxPods: 30 },
  packages: ['nvidia-container-toolkit'],
  containerd: {
    runtimes: { nvidia: { binary: '/usr/bin/nvidia-container-runtime' } },
    defaultRuntime: 'nvidia',
    dataDirectory: '/data/containerd',
  },
};
