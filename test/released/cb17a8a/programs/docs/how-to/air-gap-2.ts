import { ContainerRuntime } from 'kvorum/kubeadm';

export const runtime = ContainerRuntime.containerdPackage({ proxy: { url: 'http://proxy.example.org:3128' } });
