// fails
import { KubernetesVersion } from 'kvorum/kubeadm';

KubernetesVersion.of('1.30.14');
