import { SecretValue } from 'kvorum';
import { ContainerRuntime } from 'kvorum/kubeadm';

ContainerRuntime.crio({
  mirrors: [
    {
      registry: 'registry.k8s.io',
      mirror: 'harbor.example.org/k8s',
      ca: '/etc/ssl/certs/company.pem',
      login: { username: 'robot$k8s', password: SecretValue.fromEnv('HARBOR_TOKEN') },
    },
  ],
});
