import type { ApiServerFile } from 'kvorum/kubeadm';
import { FileText } from 'kvorum/machine';

export const oidc: ApiServerFile = {
  flag: 'authentication-config',
  path: '/etc/kubernetes/oidc/config.yaml',
  content: FileText.yaml({
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AuthenticationConfiguration',
    anonymous: {
      enabled: true,
      conditions: ['/livez', '/readyz', '/healthz'].map((path) => ({ path })),
    },
    jwt: [
      {
        issuer: { url: 'https://sso.example.org/realms/main', audiences: ['kubernetes'] },
        claimMappings: { username: { claim: 'email', prefix: '' }, groups: { claim: 'groups', prefix: 'oidc:' } },
      },
    ],
  }),
};
