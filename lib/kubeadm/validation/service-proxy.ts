import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { fieldAt, scalarText } from '../../core/schema/fields-at';
import { SOFTWARE } from '../facts/codes/software';
import type { ClusterPlan } from '../props/cluster-plan';
import { networkObjects, variablesOf } from '../props/network/objects';

/** Cilium's values for "does not replace kube-proxy". Before Cilium 1.14 it was `disabled`. */
const NO_REPLACEMENT = ['false', 'disabled'];
/** Cilium's settings that lead to the API without `k8sServiceHost`. */
const OTHER_ROUTES = ['k8s-api-server-urls', 'k8s-api-server', 'k8s-kubeconfig-path'];

/** Reports a cluster without kube-proxy whose Pod network is known not to replace it, or cannot start without it. */
export function serviceProxyAdvice(plan: ClusterPlan): readonly Diagnostic[] {
  const { kubeProxy, network } = plan.props;
  if (kubeProxy !== false) return [];
  const report = (reason: string, more = {}): readonly Diagnostic[] => [
    problem(SOFTWARE.noServiceProxy, 'distribution.kubeProxy', `Services will not work: ${reason}`, {
      given: 'false',
      ...more,
    }),
  ];
  const config = networkObjects(network).find(
    (object) => object.kind === 'ConfigMap' && fieldAt(object, 'metadata', 'name') === 'cilium-config',
  );
  const ofCilium = scalarText(fieldAt(config, 'data', 'kube-proxy-replacement'));
  if (ofCilium === '') return network._isFlannel ? report('flannel does not replace kube-proxy') : [];
  if (!NO_REPLACEMENT.includes(ofCilium)) {
    return OTHER_ROUTES.some((key) => fieldAt(config, 'data', key) !== undefined) ? [] : ciliumApiAdvice(plan);
  }
  return report(`Cilium has kube-proxy-replacement: "${ofCilium}"`, {
    fix: "remove kubeProxy: false, or set kubeProxyReplacement, k8sServiceHost and k8sServicePort in Cilium's Helm values",
  });
}

function ciliumApiAdvice({ props, endpoint, input }: ClusterPlan): readonly Diagnostic[] {
  const variables = variablesOf(props.network, 'cilium-agent');
  if (variables === undefined) return [];
  const report = (message: string, more = {}): readonly Diagnostic[] => [
    problem(SOFTWARE.ciliumWithoutApi, 'distribution.network', message, {
      fix: `set k8sServiceHost: '${endpoint.host}' and k8sServicePort: ${endpoint.port} in Cilium's Helm values`,
      ...more,
    }),
  ];
  const host = variables.get('KUBERNETES_SERVICE_HOST');
  if (host === undefined) return report('Cilium has no k8sServiceHost');
  const port = variables.get('KUBERNETES_SERVICE_PORT') ?? '';
  // The port of another host, such as a single master or a balancer of the user's, is unknown.
  const { address, virtualIp } = input.endpoint ?? {};
  if (![endpoint.host, address, virtualIp?.address].includes(host) || ['', `${endpoint.port}`].includes(port))
    return [];
  return report("Cilium's k8sServicePort is not the endpoint's port", { given: port, allowed: `${endpoint.port}` });
}
