const JOINING = 'system:bootstrappers:kubeadm:default-node-token';
const REQUESTS = 'system:certificates.k8s.io:certificatesigningrequests';

/**
 * The ClusterRoleBindings with which kubeadm lets kubelets get their certificates. Each line has what the access reviews of
 * `status.sh` call the right, and then the name, the role and the group.
 */
export const NODE_BINDINGS = [
  `bootstrap kubeadm:kubelet-bootstrap system:node-bootstrapper ${JOINING}`,
  `approval kubeadm:node-autoapprove-bootstrap ${REQUESTS}:nodeclient ${JOINING}`,
  `rotation kubeadm:node-autoapprove-certificate-rotation ${REQUESTS}:selfnodeclient system:nodes`,
] as const;
