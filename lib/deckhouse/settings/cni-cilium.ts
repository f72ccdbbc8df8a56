import { decimal, either, flag, list, object, oneOf, optional, text } from '../../core/schema/schema';
import { NETWORK_FORM } from '../../core/values/ip';
import type { CniSettings } from './cni';
import { CNI_FIELDS } from './cni';
import type { RequestedResources } from './patterns';
import { CPU_REQUEST, POD_MEMORY, REQUESTED_RESOURCES } from './patterns';

/** Limits within which the vertical autoscaler sets a request. */
export interface CiliumRequestBounds {
  /**
   * Highest request: CPU as a number of cores or a string such as `500m`, memory such as `512Mi`.
   *
   * @default - 4 cores, 4Gi
   */
  readonly max?: number | string;
  /**
   * Lowest request.
   *
   * @default - 100m, 128Mi
   */
  readonly min?: number | string;
  /**
   * The limit as a multiple of the request.
   *
   * @default - no limit
   */
  readonly limitRatio?: number;
}

/** Options of the vertical autoscaler for Cilium's agents. */
export interface CiliumVpa {
  /**
   * When requests change: `Initial`, when a Pod is created; `Auto`, also by restarting it; `InPlaceOrRecreate`, without
   * a restart if possible, since 1.75.
   *
   * @default 'Initial'
   */
  readonly mode?: 'Initial' | 'InPlaceOrRecreate' | 'Auto';
  /**
   * Limits for CPU.
   *
   * @default - 100m to 4 cores
   */
  readonly cpu?: CiliumRequestBounds;
  /**
   * Limits for memory.
   *
   * @default - 128Mi to 4Gi
   */
  readonly memory?: CiliumRequestBounds;
}

/** Fixed requests and limits of Cilium's agents. */
export interface CiliumStaticResources {
  /**
   * Requests.
   *
   * @default - none
   */
  readonly requests?: RequestedResources;
  /**
   * Limits.
   *
   * @default - none
   */
  readonly limits?: RequestedResources;
}

/** Requests and limits of Cilium's agents. */
export interface CiliumResourcesManagement {
  /**
   * Who sets the requests: the vertical autoscaler, or `static`.
   *
   * @default 'VPA'
   */
  readonly mode?: 'VPA' | 'Static';
  /**
   * Options of `VPA`.
   *
   * @default - Deckhouse's bounds
   */
  readonly vpa?: CiliumVpa;
  /**
   * Options of `Static`.
   *
   * @default - none
   */
  readonly static?: CiliumStaticResources;
}

/** Encryption of the traffic between nodes. */
export interface CiliumEncryption {
  /**
   * `WireGuard`: the traffic of Pods is encrypted. It needs a kernel with WireGuard.
   *
   * @default 'Disabled'
   */
  readonly mode?: 'Disabled' | 'WireGuard';
  /**
   * Encrypt the traffic of the nodes themselves as well.
   *
   * @default false
   */
  readonly nodeToNodeModeEnabled?: boolean;
}

/**
 * Settings of the module cni-cilium.
 *
 * @see https://deckhouse.io/modules/cni-cilium/configuration.html
 */
export interface CniCiliumSettings extends CniSettings {
  /**
   * `VXLAN`: Pods reach each other through a tunnel, on any network. `Disabled`: the network must have routes to the
   * Pods of each node; nodes in one L2 network create them with `createNodeRoutes`. A change requires a restart of all
   * nodes.
   *
   * @default 'Disabled'
   */
  readonly tunnelMode?: 'Disabled' | 'VXLAN';
  /**
   * Create routes to the Pods of the other nodes. All nodes must be in one L2 network.
   *
   * @default - true in static clusters without a tunnel
   */
  readonly createNodeRoutes?: boolean;
  /**
   * Whether eBPF or the kernel's packet filter replaces the addresses of Pods in traffic that leaves the cluster.
   * Since 1.68.
   *
   * @default 'BPF'
   */
  readonly masqueradeMode?: 'BPF' | 'Netfilter';
  /**
   * How external traffic reaches Pods. `SNAT`: the client address is lost. `DSR`: it is kept, TCP only. `Hybrid`: DSR
   * for TCP, SNAT for UDP. With a tunnel it is always SNAT.
   *
   * @default 'Hybrid'
   */
  readonly bpfLBMode?: 'SNAT' | 'Hybrid' | 'DSR';
  /**
   * Encryption of the traffic between nodes.
   *
   * Since 1.71.
   *
   * @default - off
   */
  readonly encryption?: CiliumEncryption;
  /**
   * Support SCTP. Since 1.74.
   *
   * @default false
   */
  readonly sctpEnabled?: boolean;
  /**
   * Enable debug logs.
   *
   * @default false
   */
  readonly debugLogging?: boolean;
  /**
   * Regular expressions for the labels that network policies can use to select Pods. Fewer labels mean less load.
   *
   * @default - all labels
   */
  readonly labelsRegex?: readonly string[];
  /**
   * Check the client address against `loadBalancerSourceRanges` of Services of type LoadBalancer.
   *
   * @default false
   */
  readonly svcSourceRangeCheck?: boolean;
  /**
   * Also apply `loadBalancerSourceRanges` to the NodePort and ClusterIP of a Service. Since 1.76.
   *
   * @default true
   */
  readonly loadBalancerSourceRangeAllTypes?: boolean;
  /**
   * Log what network policies forbid, but allow it.
   *
   * @default false
   */
  readonly policyAuditMode?: boolean;
  /**
   * Remove other CNI plugins from the nodes. Since 1.69.
   *
   * @default true
   */
  readonly exclusiveCNIPlugin?: boolean;
  /**
   * Answer pings to the external addresses of load balancers.
   *
   * Since 1.76.
   *
   * @default false
   */
  readonly loadBalancerICMPReplyEnabled?: boolean;
  /**
   * Continuously discover the hardware addresses of the other nodes. Since 1.68.
   *
   * @default true
   */
  readonly activeL2NeighborDiscoveryEnabled?: boolean;
  /**
   * Let Services choose how load is distributed, with the annotation `service.cilium.io/lb-algorithm`. Requires Linux
   * 5.15. Since 1.71.
   *
   * @default false
   */
  readonly extraLoadBalancerAlgorithmsEnabled?: boolean;
  /**
   * Networks whose addresses serve NodePorts. Since 1.77.
   *
   * @default - all addresses of a node
   */
  readonly nodePortAddresses?: readonly string[];
  /**
   * Requests and limits of Cilium's agents.
   *
   * @default - by the vertical autoscaler
   */
  readonly resourcesManagement?: CiliumResourcesManagement;
}

const CPU_BOUNDS = object<CiliumRequestBounds>({
  max: optional(CPU_REQUEST, { platformDefault: '4' }),
  min: optional(CPU_REQUEST, { platformDefault: '100m' }),
  limitRatio: optional(decimal()),
});
const MEMORY_BOUNDS = object<CiliumRequestBounds>({
  max: optional(either(decimal(), POD_MEMORY), { platformDefault: '4Gi' }),
  min: optional(either(decimal(), POD_MEMORY), { platformDefault: '128Mi' }),
  limitRatio: optional(decimal()),
});

/** The schema of the module's settings. */
export const CNI_CILIUM = object<CniCiliumSettings>({
  tunnelMode: optional(oneOf(['Disabled', 'VXLAN']), { platformDefault: 'Disabled', change: 'needs reboots' }),
  createNodeRoutes: optional(flag()),
  masqueradeMode: optional(oneOf(['BPF', 'Netfilter']), { since: '1.68', platformDefault: 'BPF' }),
  bpfLBMode: optional(oneOf(['SNAT', 'Hybrid', 'DSR']), { platformDefault: 'Hybrid' }),
  encryption: optional(
    object<CiliumEncryption>({
      mode: optional(oneOf(['Disabled', 'WireGuard']), { platformDefault: 'Disabled' }),
      nodeToNodeModeEnabled: optional(flag(), { platformDefault: 'false' }),
    }),
    { since: '1.71' },
  ),
  sctpEnabled: optional(flag(), { since: '1.74', platformDefault: 'false' }),
  debugLogging: optional(flag(), { platformDefault: 'false' }),
  labelsRegex: optional(list(text())),
  svcSourceRangeCheck: optional(flag(), { platformDefault: 'false' }),
  // Seen in the schemas of 1.76; the release that introduced it is not known.
  loadBalancerSourceRangeAllTypes: optional(flag(), { since: '1.76', platformDefault: 'true' }),
  policyAuditMode: optional(flag(), { platformDefault: 'false' }),
  exclusiveCNIPlugin: optional(flag(), { since: '1.69', platformDefault: 'true' }),
  loadBalancerICMPReplyEnabled: optional(flag(), { since: '1.76', platformDefault: 'false' }),
  activeL2NeighborDiscoveryEnabled: optional(flag(), { since: '1.68', platformDefault: 'true' }),
  extraLoadBalancerAlgorithmsEnabled: optional(flag(), { since: '1.71', platformDefault: 'false' }),
  nodePortAddresses: optional(list(text(NETWORK_FORM)), { since: '1.77' }),
  ...CNI_FIELDS,
  resourcesManagement: optional(
    object<CiliumResourcesManagement>({
      mode: optional(oneOf(['VPA', 'Static']), { platformDefault: 'VPA' }),
      vpa: optional(
        object<CiliumVpa>({
          mode: optional(oneOf(['Initial', 'InPlaceOrRecreate', 'Auto'], { InPlaceOrRecreate: { since: '1.75' } }), {
            platformDefault: 'Initial',
          }),
          cpu: optional(CPU_BOUNDS),
          memory: optional(MEMORY_BOUNDS),
        }),
      ),
      static: optional(
        object<CiliumStaticResources>({
          requests: optional(REQUESTED_RESOURCES),
          limits: optional(REQUESTED_RESOURCES),
        }),
      ),
    }),
  ),
});
