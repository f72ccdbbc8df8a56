// fails
import { ClusterSecrets } from 'kvorum/kubeadm';

ClusterSecrets.fromEnv('my-lab');
