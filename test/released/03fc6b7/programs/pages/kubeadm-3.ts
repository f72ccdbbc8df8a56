import { ContainerRuntime } from 'kvorum/kubeadm';

ContainerRuntime.crio();
ContainerRuntime.containerd({
  version: '2.1',
  mirrors: [{ registry: 'registry.k8s.io', mirror: 'mirror.lab.internal:5000' }],
  proxy: { url: 'http://proxy.lab.internal:3128' },
});
