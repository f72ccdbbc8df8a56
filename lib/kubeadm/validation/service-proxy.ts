import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { SOFTWARE } from '../facts/codes/software';
import type { KubeadmProps } from '../props/kubeadm-props';
import { configMapValue } from '../props/network/manifest';

/** Cilium's values for "does not replace kube-proxy". Before Cilium 1.14 it was `disabled`. */
const NO_REPLACEMENT = ['false', 'disabled'];

/** Warns about a cluster without kube-proxy whose Pod network is known not to replace it. */
export function serviceProxyAdvice({ kubeProxy, network }: KubeadmProps): readonly Diagnostic[] {
  if (kubeProxy !== false) return [];
  const warn = (reason: string, more = {}): readonly Diagnostic[] => [
    problem(SOFTWARE.noServiceProxy, 'distribution.kubeProxy', `Services will not work: ${reason}`, {
      given: 'false',
      ...more,
    }),
  ];
  const ofCilium = configMapValue(network.text ?? '', 'cilium-config', 'kube-proxy-replacement');
  if (ofCilium === undefined) return network._isFlannel ? warn('flannel does not replace kube-proxy') : [];
  if (!NO_REPLACEMENT.includes(ofCilium)) return [];
  return warn(`Cilium has kube-proxy-replacement: "${ofCilium}"`, {
    fix: "remove kubeProxy: false, or set kubeProxyReplacement, k8sServiceHost and k8sServicePort in Cilium's Helm values",
  });
}
