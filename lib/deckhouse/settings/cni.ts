import { flag, object, oneOf, optional } from '../../core/schema/schema';

/** A filter for TCP SYN packets with IPv4 options, on hosts and in Pods. It mitigates CVE-2026-98432. */
export interface Ipv4OptionsGuard {
  /**
   * `Enforce` drops such packets, and `Audit` only reports them.
   *
   * @default - `Enforce` in new clusters, `Audit` in those that are older than the setting
   */
  readonly mode?: 'Enforce' | 'Audit' | 'Disabled';
  /**
   * Whether the mode `Enforce` also disables Multipath TCP.
   *
   * @default true
   */
  readonly disableMPTCP?: boolean;
  /**
   * Whether the filter may load the kernel modules that it needs.
   *
   * @default false
   */
  readonly allowKernelModuleLoad?: boolean;
}

/** The settings that every CNI module has. cni-simple-bridge has no others. */
export interface CniSettings {
  /**
   * The filter for packets with IPv4 options. Since 1.76.18 and 1.77.6.
   *
   * @default - the defaults of its fields
   */
  readonly ipv4OptionsGuard?: Ipv4OptionsGuard;
}

// The fields come from the filter's source code, because the modules' schemas of these patches were not available.
export const CNI_FIELDS = {
  ipv4OptionsGuard: optional(
    object<Ipv4OptionsGuard>({
      mode: optional(oneOf(['Enforce', 'Audit', 'Disabled'])),
      disableMPTCP: optional(flag(), { platformDefault: 'true' }),
      allowKernelModuleLoad: optional(flag(), { platformDefault: 'false' }),
    }),
    { since: '1.76' },
  ),
};

/** The schema of the settings of cni-simple-bridge. */
export const CNI_SIMPLE_BRIDGE = object<CniSettings>(CNI_FIELDS);
