import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

export const distribution = new ExistingKubeadm({
  kubernetesVersion: KubernetesVersion.of('1.34.4'),
  controlPlaneEndpoint: 'api.example.org:6443',
  networking: { podSubnet: '10.244.0.0/16' },
});
