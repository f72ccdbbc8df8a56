import { toYaml } from '../../core/output/yaml';
import { SecretValue } from '../../core/secrets/secret-value';
import type { PlannedHost } from '../../roles/plans';
import { isReservedLabel, MASTER_ROLE, ZONE_LABEL } from '../facts/node-labels';
import { DISCOVERY_FILE, PATCHES } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import { API_SERVER_PORT, apiUrl } from '../props/cluster-plan';
import type { ControlPlane, Document } from './cluster-configuration';
import {
  clusterConfiguration,
  KUBEADM_API,
  KUBELET_CONFIGURATION,
  kubeProxyConfiguration,
  toKubeadmFlags,
} from './cluster-configuration';

/** The time for which a bootstrap token is valid. */
const TOKEN_TTL = '24h0m0s';

/** The configuration with which the first master creates the cluster. */
export function initConfiguration(plan: ClusterPlan, host: PlannedHost, controlPlane: ControlPlane): SecretValue {
  return withToken(plan, (token) => [
    {
      apiVersion: KUBEADM_API,
      kind: 'InitConfiguration',
      bootstrapTokens: [tokenOf(token)],
      nodeRegistration: nodeRegistration(plan, host),
      localAPIEndpoint: { advertiseAddress: host.address.ifFixed, bindPort: API_SERVER_PORT },
      patches: { directory: PATCHES },
    },
    clusterConfiguration(plan, controlPlane),
    KUBELET_CONFIGURATION,
    ...kubeProxyConfiguration(plan),
  ]);
}

/** The configuration with which a host joins the cluster. It holds no secret: the token is in the discovery file. */
export function joinConfiguration(plan: ClusterPlan, host: PlannedHost): string {
  return toYaml({
    apiVersion: KUBEADM_API,
    kind: 'JoinConfiguration',
    discovery: { file: { kubeConfigPath: DISCOVERY_FILE } },
    nodeRegistration: nodeRegistration(plan, host),
    ...(host.role === 'master'
      ? { controlPlane: { localAPIEndpoint: { advertiseAddress: host.address.ifFixed, bindPort: API_SERVER_PORT } } }
      : {}),
    patches: { directory: PATCHES },
  });
}

/** The configuration with which a master renews the token. */
export function tokenConfiguration(plan: ClusterPlan): SecretValue {
  return withToken(plan, (token) => [
    { apiVersion: KUBEADM_API, kind: 'InitConfiguration', bootstrapTokens: [tokenOf(token)] },
    // Without the version, kubeadm would look up the newest one on the Internet.
    { apiVersion: KUBEADM_API, kind: 'ClusterConfiguration', kubernetesVersion: plan.props.kubernetesVersion.tag },
  ]);
}

/**
 * The kubeconfig with which a host finds the API, verifies it, and requests its own certificate.
 *
 * The token is here and not in `tlsBootstrapToken`: kubeadm's first request uses the credentials in this file, and
 * kubeadm stops if an anonymous request is rejected with 401.
 */
export function discoveryFile({ name, endpoint, props }: ClusterPlan): SecretValue {
  const { kubernetesCa, bootstrapToken } = props.secrets;
  return SecretValue.combine([kubernetesCa.certificate.base64(), bootstrapToken], ([ca, token]) =>
    toYaml({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name, cluster: { server: apiUrl(endpoint.host, endpoint.port), 'certificate-authority-data': ca } }],
      users: [{ name: 'joining', user: { token } }],
      contexts: [{ name, context: { cluster: name, user: 'joining' } }],
      'current-context': name,
    }),
  );
}

function withToken({ props }: ClusterPlan, documents: (token: string) => readonly Document[]): SecretValue {
  return SecretValue.combine([props.secrets.bootstrapToken], ([token = '']) =>
    documents(token).map(toYaml).join('---\n'),
  );
}

function tokenOf(token: string): Document {
  return {
    token,
    ttl: TOKEN_TTL,
    usages: ['signing', 'authentication'],
    groups: ['system:bootstrappers:kubeadm:default-node-token'],
  };
}

function nodeRegistration({ props }: ClusterPlan, host: PlannedHost): Document {
  const { runtime, mastersSchedulable = false, extraArgs } = props;
  const address = host.address.ifFixed;
  const labels = labelsOf(host).filter((label) => !isReservedLabel(label));
  return {
    name: host.name,
    criSocket: runtime.socket,
    ...taintsOf(host, mastersSchedulable),
    kubeletExtraArgs: [
      ...(address === undefined ? [] : [{ name: 'node-ip', value: address }]),
      ...(labels.length === 0 ? [] : [{ name: 'node-labels', value: labels.join(',') }]),
      ...toKubeadmFlags(extraArgs?.kubelet),
    ],
  };
}

/** The labels of a host's Node, as `KEY=VALUE`. */
export function labelsOf({ labels, zone }: PlannedHost): readonly string[] {
  return Object.entries({ ...labels, ...(zone && { [ZONE_LABEL]: zone }) }).map(([key, value]) => `${key}=${value}`);
}

function hasMasterTaint({ taints = [] }: PlannedHost): boolean {
  return taints.some(({ key, effect }) => key === MASTER_TAINT.key && effect === MASTER_TAINT.effect);
}

const MASTER_TAINT = { key: MASTER_ROLE, effect: 'NoSchedule' };

/** kubeadm adds its default master taint only if there is no taint list at all. */
function taintsOf(host: PlannedHost, mastersSchedulable: boolean): Document {
  const { role, taints = [] } = host;
  if (role === 'master' && mastersSchedulable) return { taints };
  if (taints.length === 0) return {};
  return { taints: role === 'master' && !hasMasterTaint(host) ? [MASTER_TAINT, ...taints] : taints };
}
