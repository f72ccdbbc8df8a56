import { object, oneOf, optional } from '../../core/schema/schema';
import type { CniSettings } from './cni';
import { CNI_FIELDS } from './cni';

/**
 * Settings of the module cni-flannel.
 *
 * @see https://deckhouse.io/modules/cni-flannel/configuration.html
 */
export interface CniFlannelSettings extends CniSettings {
  /**
   * `HostGW`: nodes have routes to each other's Pods, and must be in one L2 network. `VXLAN`: traffic uses a tunnel. A
   * change requires a restart of all nodes.
   *
   * @default 'HostGW'
   */
  readonly podNetworkMode?: 'HostGW' | 'VXLAN';
}

/** The schema of the module's settings. */
export const CNI_FLANNEL = object<CniFlannelSettings>({
  podNetworkMode: optional(oneOf(['HostGW', 'VXLAN']), { platformDefault: 'HostGW', change: 'needs reboots' }),
  ...CNI_FIELDS,
});
