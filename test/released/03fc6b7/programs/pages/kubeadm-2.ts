import { KubernetesVersion } from 'kvorum/kubeadm';

const version = KubernetesVersion.of('1.36.3');
version.images(); // registry.k8s.io/kube-apiserver:v1.36.3 and six more
