import { ClusterNetwork } from 'kvorum/kubeadm';

ClusterNetwork.flannel({ podSubnet: '10.244.0.0/16', backend: 'vxlan' });
