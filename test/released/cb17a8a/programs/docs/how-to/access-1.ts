import type { OidcOptions } from 'kvorum/kubeadm';

export const oidc: OidcOptions = {
  issuerUrl: 'https://sso.example.org/realms/main',
  clientId: 'kubernetes',
  usernameClaim: 'email',
};
