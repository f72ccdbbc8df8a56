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
} as const;
