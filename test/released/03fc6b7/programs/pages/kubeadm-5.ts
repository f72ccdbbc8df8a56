import { KubernetesPrograms } from 'kvorum/kubeadm';

KubernetesPrograms.inImage();
KubernetesPrograms.download({
  baseUrl: 'https://mirror.lab.internal/v1.36.3/bin/linux/amd64',
  sha256: { kubeadm: 'a'.repeat(64), kubelet: 'b'.repeat(64), kubectl: 'c'.repeat(64) },
});
KubernetesPrograms.sysext({ url: 'https://mirror.lab.internal/kubernetes-v1.36.3.raw', sha256: 'd'.repeat(64) });
