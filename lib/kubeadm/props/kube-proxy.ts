import type { Schema } from '../../core/schema/schema';
import { instance, jsonObject, oneOf } from '../../core/schema/schema';

/** Fields of a KubeProxyConfiguration, for example `{ mode: 'nftables', conntrack: { maxPerCore: 65536 } }`. */
export interface KubeProxyOptions {
  /**
   * How kube-proxy programs the kernel.
   *
   * @default iptables
   */
  readonly mode?: 'iptables' | 'nftables';
  /** Any other field of kubeproxy.config.k8s.io/v1alpha1. */
  readonly [field: string]: unknown;
}

/** The schema of the prop `kubeProxy`. `validateKubeProxy` checks the fields of an object. */
export const KUBE_PROXY: Schema<'iptables' | 'nftables' | false | KubeProxyOptions> = {
  type: 'either',
  options: [oneOf(['iptables', 'nftables']), instance('false', (value) => value === false), jsonObject()],
};
