import { ClusterSecrets } from 'kvorum/kubeadm';

export const secrets = process.env.CI === undefined ? ClusterSecrets.fromDirectory('secrets') : ClusterSecrets.fromEnv('PROD');
