import { METRICS_MARK } from '../facts/metrics';
import type { ClusterPlan } from '../props/cluster-plan';
import { kubeProxyFields } from './addon-settings';
import { apiServerSettings } from './api-server';
import type { ComponentFile, ComponentSettings, Flag } from './component';
import { mergeSettings, plainFlags } from './component';
import { hardenedSettings } from './hardened-components';
import { KubeSchedulerConfiguration } from './kube-scheduler-configuration';
import { signingCaSettings } from './signing-ca';

/** A document of kubeadm's configuration. */
export type Document = Readonly<Record<string, unknown>>;

/** The kubeadm API version that 1.31 and all later releases read. */
export const KUBEADM_API = 'kubeadm.k8s.io/v1beta4';
/** The Kubernetes image registry. */
export const REGISTRY = 'registry.k8s.io';
/** The default Service network. */
export const SERVICE_SUBNET = '10.96.0.0/12';
/** The default cluster DNS domain. */
export const DNS_DOMAIN = 'cluster.local';
/** A writable folder for FlexVolume plugins: /usr is read-only on hosts that boot from Ignition. */
const VOLUME_PLUGINS = '/var/lib/kubelet/volumeplugins';

const PRIVATE_NETWORKS = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'];

/** The components of the control plane. */
export interface ControlPlane {
  readonly apiServer: ComponentSettings;
  readonly controllerManager: ComponentSettings;
  readonly scheduler: ComponentSettings;
}

/** The component settings that the library generates, without the program's own flags. */
export function controlPlaneOf(plan: ClusterPlan): ControlPlane {
  const { kubernetesVersion, nodeFailure } = plan.props;
  return {
    apiServer: mergeSettings([
      apiServerSettings(plan),
      hardenedSettings(plan, 'apiServer'),
      signingCaSettings(plan, 'apiServer'),
    ]),
    controllerManager: mergeSettings([
      plainFlags({
        'flex-volume-plugin-dir': kubernetesVersion.mountsFlexVolumes ? VOLUME_PLUGINS : undefined,
        'node-monitor-grace-period': nodeFailure?.grace,
      }),
      hardenedSettings(plan, 'controllerManager'),
      signingCaSettings(plan, 'controllerManager'),
    ]),
    scheduler: mergeSettings([schedulerSettings(plan), hardenedSettings(plan, 'scheduler')]),
  };
}

function schedulerSettings({ input: { scheduler = [] } }: ClusterPlan): ComponentSettings {
  if (scheduler.length === 0) return mergeSettings([]);
  const configuration = new KubeSchedulerConfiguration({ extenders: scheduler });
  const { extraArgs, extraVolumes, hostPath } = configuration;
  return { flags: extraArgs, mounts: extraVolumes, files: [{ path: hostPath, content: configuration.toYaml() }] };
}

/** Files that the components read on each master. */
export function componentFiles({ apiServer, controllerManager, scheduler }: ControlPlane): readonly ComponentFile[] {
  return mergeSettings([apiServer, controllerManager, scheduler]).files;
}

/**
 * The settings with which the first master creates the cluster. kubeadm stores them in the cluster, where every other
 * host reads them.
 */
export function clusterConfiguration(plan: ClusterPlan, controlPlane: ControlPlane): Document {
  const { name, props, endpoint, masters } = plan;
  const { kubernetesVersion, serviceSubnet = SERVICE_SUBNET, dnsDomain = DNS_DOMAIN, extraArgs = {} } = props;
  const { podSubnet } = props.network;
  const sans = [
    ...endpoint.certSans,
    ...masters.flatMap((master) => [master.name, master.address]),
    '127.0.0.1',
    ...(props.certSANs ?? []),
  ];
  return {
    apiVersion: KUBEADM_API,
    kind: 'ClusterConfiguration',
    clusterName: name,
    kubernetesVersion: kubernetesVersion.tag,
    controlPlaneEndpoint: `${endpoint.host}:${endpoint.port}`,
    ...(props.imageRepository === undefined ? {} : { imageRepository: props.imageRepository }),
    ...(props.featureGates === undefined ? {} : { featureGates: props.featureGates }),
    networking: { ...(podSubnet === undefined ? {} : { podSubnet }), serviceSubnet, dnsDomain },
    etcd: etcdOf(plan),
    apiServer: {
      certSANs: [...new Set(sans)],
      ...buildComponent(controlPlane.apiServer, extraArgs.apiServer),
      ...apiServerVariables(plan),
    },
    ...wrapUnlessEmpty(
      'controllerManager',
      buildComponent(controlPlane.controllerManager, extraArgs.controllerManager),
    ),
    ...wrapUnlessEmpty('scheduler', {
      ...buildComponent(controlPlane.scheduler, extraArgs.scheduler),
      ...(props.exposeMetrics === true && { extraEnvs: [{ name: METRICS_MARK, value: 'true' }] }),
    }),
    ...(props.coreDns === false ? { dns: { disabled: true } } : {}),
    ...(props.kubeProxy === false ? { proxy: { disabled: true } } : {}),
  };
}

/** The endpoint, Services and Pods, as entries of NO_PROXY. `hosts` are listed after the endpoint. */
export function clusterDestinations({ props, endpoint }: ClusterPlan, hosts: readonly string[]): readonly string[] {
  const { serviceSubnet = SERVICE_SUBNET, dnsDomain = DNS_DOMAIN, network } = props;
  const subnets = [serviceSubnet, ...(network.podSubnet === undefined ? [] : [network.podSubnet])];
  return [...new Set(['localhost', '127.0.0.1', endpoint.host, ...hosts, ...subnets, '.svc', `.${dnsDomain}`])];
}

/** What the API servers reach without their proxy. It lists no nodes, because each new one would then restart them. */
export function apiServerExemptions(plan: ClusterPlan): readonly string[] {
  return [...new Set([...clusterDestinations(plan, PRIVATE_NETWORKS), ...(plan.props.apiServerProxy?.noProxy ?? [])])];
}

function apiServerVariables(plan: ClusterPlan): Document {
  const { url } = plan.props.apiServerProxy ?? {};
  if (url === undefined) return {};
  const variables = { HTTP_PROXY: url, HTTPS_PROXY: url, NO_PROXY: apiServerExemptions(plan).join(',') };
  return { extraEnvs: Object.entries(variables).map(([name, value]) => ({ name, value })) };
}

function etcdOf({ input, props }: ClusterPlan): Document {
  const external = input.etcd?.external;
  if (external !== undefined) return { external: external.kubeadm };
  const own = toKubeadmFlags(props.extraArgs?.etcd);
  return { local: { dataDir: '/var/lib/etcd', ...(own.length === 0 ? {} : { extraArgs: own }) } };
}

function buildComponent(
  { flags, mounts }: ComponentSettings,
  own: Readonly<Record<string, string>> | undefined,
): Document {
  const extraArgs = [...flags, ...toKubeadmFlags(own)];
  return {
    ...(extraArgs.length === 0 ? {} : { extraArgs }),
    ...(mounts.length === 0 ? {} : { extraVolumes: mounts }),
  };
}

/** Converts the program's flags to kubeadm's format. */
export function toKubeadmFlags(flags: Readonly<Record<string, string>> = {}): readonly Flag[] {
  return Object.entries(flags).map(([name, value]) => ({ name, value }));
}

function wrapUnlessEmpty(name: string, document: Document): Document {
  return Object.keys(document).length === 0 ? {} : { [name]: document };
}

/** The configuration of every kubelet. A host with swap patches it when it joins. */
export const KUBELET_CONFIGURATION: Document = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  cgroupDriver: 'systemd',
  volumePluginDir: VOLUME_PLUGINS,
};

/** The configuration of every kube-proxy. */
export function kubeProxyConfiguration({ props }: ClusterPlan): readonly Document[] {
  const fields = kubeProxyFields(props);
  if (fields === undefined) return [];
  const { podSubnet } = props.network;
  return [
    {
      apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
      kind: 'KubeProxyConfiguration',
      mode: 'iptables',
      ...(podSubnet === undefined ? {} : { clusterCIDR: podSubnet }),
      ...fields,
    },
  ];
}
