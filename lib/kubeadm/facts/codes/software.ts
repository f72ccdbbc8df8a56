import { defineFinding } from '../../../core/errors/finding-type';

/** Codes of the software that a kubeadm cluster runs. */
export const SOFTWARE = {
  noDefault: defineFinding('kubeadm', {
    code: 'KV6660',
    level: 'error',
    title: 'the Kubernetes binaries or the container runtime do not follow from the operating system',
    explanation:
      '`programs` and `runtime` have defaults on Debian, Ubuntu and Flatcar, and for images that contain the software. ' +
      'All hosts of a cluster use the same ones.',
    fix: 'set programs and runtime of Kubeadm, or declare what your image has with `contains` of its MachineOs',
    source: 'kvorum',
  }),
  noServiceProxy: defineFinding('kubeadm', {
    code: 'KV6661',
    level: 'error',
    advice: true,
    title: 'kube-proxy is turned off, but the Pod network does not replace it',
    explanation:
      'Without kube-proxy or a replacement, no Service address works. That includes the cluster DNS, and the address ' +
      'at which Pods reach the API.',
    fix: 'remove kubeProxy: false, or use a Pod network that replaces kube-proxy',
    source: 'kvorum',
  }),
  ciliumWithoutApi: defineFinding('kubeadm', {
    code: 'KV6662',
    level: 'error',
    advice: true,
    title: 'Cilium replaces kube-proxy, but cannot reach the API',
    explanation:
      "Without kube-proxy, the address of the API's Service works only once Cilium runs. So Cilium needs the name and " +
      'the port of the endpoint, or no node becomes Ready.',
    fix: "set k8sServiceHost and k8sServicePort in Cilium's Helm values to the name and the port of the endpoint",
    source: 'the documentation of Cilium: Kubernetes without kube-proxy',
  }),
  firstFoundAddress: defineFinding('kubeadm', {
    code: 'KV6665',
    level: 'warning',
    title: "Calico can take the virtual IP for a host's own address",
    explanation:
      'By default Calico takes the first address that it finds. If that is the virtual IP, the Pods of that host lose ' +
      'their traffic when the address moves.',
    fix: 'set IP_AUTODETECTION_METHOD to kubernetes-internal-ip; with the operator, set nodeAddressAutodetectionV4.kubernetes to NodeInternalIP',
    source: 'the documentation of Calico: IP autodetection',
  }),
  oldContainerd: defineFinding('kubeadm', {
    code: 'KV6680',
    level: 'error',
    advice: true,
    title: 'Kubernetes 1.38 and later need containerd 2',
    explanation:
      'Kubernetes has announced that its kubelet stops working with containerd 1.x, which Debian 12 and 13 ship.',
    fix: 'use ContainerRuntime.containerdRelease() with a 2.x release. If you are upgrading, apply that change first',
    source: 'kubernetes/kubernetes#135923',
  }),
  removedGate: defineFinding('kubeadm', {
    code: 'KV6681',
    level: 'error',
    title: 'a component no longer has this feature gate',
    explanation: 'The component exits at startup. Kubernetes removes a gate some versions after its feature is stable.',
    fix: 'remove it. If you are upgrading, apply the removal first',
    source: 'Kubernetes',
  }),
  endOfLife: defineFinding('kubeadm', {
    code: 'KV6682',
    level: 'warning',
    title: 'a new cluster has a Kubernetes version that has reached its end of life',
    explanation: 'That version gets no more security fixes, and an upgrade takes one minor version at a time.',
    fix: 'create the cluster with a newer version',
    source: 'the release schedule of Kubernetes',
  }),
} as const;
