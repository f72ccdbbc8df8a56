import { serializeStream } from '../../../core/output/yaml';
import { object, oneOf, optional, text } from '../../../core/schema/schema';
import { IMAGE_PATTERN } from '../../../core/values/image-name';
import { NETWORK_FORM } from '../../../core/values/ip';

/** Options of `ClusterNetwork.flannel`. */
export interface FlannelOptions {
  /**
   * The Pod network. Each node gets a part of it.
   *
   * @default 10.244.0.0/16
   */
  readonly podSubnet?: string;
  /**
   * How packets travel between nodes. `vxlan` needs UDP port 8472. `host-gw` needs all nodes in one layer 2 network.
   *
   * @default vxlan
   */
  readonly backend?: 'vxlan' | 'host-gw';
  /**
   * The image of flannel.
   *
   * @default ghcr.io/flannel-io/flannel:v0.28.9
   */
  readonly image?: string;
  /**
   * The image of its CNI plugin.
   *
   * @default ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3
   */
  readonly pluginImage?: string;
}

/** The schema of `FlannelOptions`. */
export const FLANNEL_OPTIONS = object<FlannelOptions>({
  podSubnet: optional(text(NETWORK_FORM)),
  backend: optional(oneOf(['vxlan', 'host-gw'])),
  image: optional(text(IMAGE_PATTERN)),
  pluginImage: optional(text(IMAGE_PATTERN)),
});

/** The defaults of `FlannelOptions`. */
export const FLANNEL_DEFAULTS: Required<FlannelOptions> = {
  podSubnet: '10.244.0.0/16',
  backend: 'vxlan',
  image: 'ghcr.io/flannel-io/flannel:v0.28.9',
  pluginImage: 'ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3',
};

const NAMESPACE = 'kube-flannel';
const METADATA = { name: 'flannel', namespace: NAMESPACE };
const RBAC = 'rbac.authorization.k8s.io';

const MOUNTS = {
  plugins: '/opt/cni/bin',
  networks: '/etc/cni/net.d',
  run: '/run/flannel',
  'xtables-lock': '/run/xtables.lock',
  config: '/etc/kube-flannel',
} as const;

const CNI_CONFIG = {
  name: 'cbr0',
  cniVersion: '0.3.1',
  plugins: [
    { type: 'flannel', delegate: { hairpinMode: true, isDefaultGateway: true } },
    { type: 'portmap', capabilities: { portMappings: true } },
  ],
};

/** Renders the objects of flannel as one manifest. */
export function renderFlannel(options: Required<FlannelOptions>): string {
  const network = { Network: options.podSubnet, Backend: { Type: options.backend } };
  const selected = { 'app.kubernetes.io/name': 'flannel' };
  // status.sh finds the network Pods by the label that flannel's own manifest has.
  const labels = { ...selected, 'k8s-app': 'flannel' };
  return serializeStream([
    {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: NAMESPACE, labels: { 'pod-security.kubernetes.io/enforce': 'privileged' } },
    },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: METADATA },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRole',
      metadata: { name: 'flannel' },
      rules: [
        { apiGroups: [''], resources: ['pods'], verbs: ['get'] },
        { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch'] },
        { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
      ],
    },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: 'flannel' },
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'flannel' },
      subjects: [{ kind: 'ServiceAccount', ...METADATA }],
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: METADATA,
      data: { 'cni-conf.json': JSON.stringify(CNI_CONFIG), 'net-conf.json': JSON.stringify(network) },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { ...METADATA, labels },
      spec: { selector: { matchLabels: selected }, template: { metadata: { labels }, spec: podSpec(options) } },
    },
  ]);
}

function podSpec({ image, pluginImage }: Required<FlannelOptions>): object {
  const mounts = (...names: readonly (keyof typeof MOUNTS)[]): readonly object[] =>
    names.map((name) => ({ name, mountPath: MOUNTS[name] }));
  const fromField = (name: string, fieldPath: string): object => ({ name, valueFrom: { fieldRef: { fieldPath } } });
  return {
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    serviceAccountName: METADATA.name,
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    tolerations: [{ operator: 'Exists' }],
    initContainers: [
      {
        name: 'install-plugin',
        image: pluginImage,
        command: ['cp', '-f', '/flannel', `${MOUNTS.plugins}/flannel`],
        volumeMounts: mounts('plugins'),
      },
      {
        name: 'install-config',
        image,
        command: ['/opt/bin/install-conf', `${MOUNTS.config}/cni-conf.json`, `${MOUNTS.networks}/10-flannel.conflist`],
        volumeMounts: mounts('networks', 'config'),
      },
    ],
    containers: [
      {
        name: 'flannel',
        image,
        // Without --iface, flannel can publish the virtual IP of the API as the address of a master.
        command: ['/opt/bin/flanneld', '--ip-masq', '--kube-subnet-mgr', '--iface=$(NODE_IP)'],
        env: [
          fromField('POD_NAME', 'metadata.name'),
          fromField('POD_NAMESPACE', 'metadata.namespace'),
          fromField('NODE_IP', 'status.hostIP'),
        ],
        resources: { requests: { cpu: '100m', memory: '50Mi' } },
        securityContext: { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } },
        volumeMounts: mounts('run', 'xtables-lock', 'config'),
      },
    ],
    volumes: [
      ...(['plugins', 'networks', 'run'] as const).map((name) => ({ name, hostPath: { path: MOUNTS[name] } })),
      { name: 'xtables-lock', hostPath: { path: MOUNTS['xtables-lock'], type: 'FileOrCreate' } },
      { name: 'config', configMap: { name: METADATA.name } },
    ],
  };
}
