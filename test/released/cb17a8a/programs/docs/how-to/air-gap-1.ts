import { SecretValue } from 'kvorum';
import { ContainerRuntime, KubernetesPrograms } from 'kvorum/kubeadm';

export const programs = KubernetesPrograms.release({ mirror: 'https://files.example.org/release' });
export const runtime = ContainerRuntime.containerdPackage({
  mirrors: ['registry.k8s.io', 'ghcr.io', 'docker.io'].map((registry) => ({
    registry,
    mirror: `harbor.example.org/${registry}`,
    ca: '/etc/ssl/certs/company.pem',
    login: { username: 'robot', password: SecretValue.fromEnv('HARBOR_TOKEN') },
  })),
});
