import { ClusterSecrets } from 'kvorum/kubeadm';

const secrets = ClusterSecrets.fromDirectory('~/.kvorum/lab');
secrets.source; // file:~/.kvorum/lab
