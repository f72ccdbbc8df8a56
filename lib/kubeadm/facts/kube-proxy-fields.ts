import type { AnySchema, ObjectSchema } from '../../core/schema/schema';
import { decimal, flag, integer, jsonObject, list, map, oneOf, text } from '../../core/schema/schema';
import { GO_DURATION_FORM } from '../../core/values/duration';
import { IP_FORM } from '../../core/values/host';

function fieldsOf(shapes: Readonly<Record<string, AnySchema>>): ObjectSchema {
  const fields = Object.entries(shapes).map(([name, shape]) => [name, { shape, required: false }] as const);
  return { type: 'object', fields: Object.fromEntries(fields) };
}

const DURATION = text(GO_DURATION_FORM);
const COUNT = integer({ min: 0, max: 2 ** 31 - 1 });
const RULES = {
  masqueradeAll: flag(),
  masqueradeBit: integer({ min: 0, max: 31 }),
  minSyncPeriod: DURATION,
  syncPeriod: DURATION,
};

/** The fields of kubeproxy.config.k8s.io/v1alpha1 for the modes iptables and nftables. kubeadm drops unknown ones. */
export const KUBE_PROXY_FIELDS: ObjectSchema = fieldsOf({
  bindAddress: text(IP_FORM),
  bindAddressHardFail: flag(),
  clientConnection: fieldsOf({ acceptContentTypes: text(), burst: COUNT, contentType: text(), qps: decimal() }),
  clusterCIDR: text(),
  configSyncPeriod: DURATION,
  conntrack: fieldsOf({
    maxPerCore: COUNT,
    min: COUNT,
    tcpBeLiberal: flag(),
    tcpCloseWaitTimeout: DURATION,
    tcpEstablishedTimeout: DURATION,
    udpStreamTimeout: DURATION,
    udpTimeout: DURATION,
  }),
  detectLocal: fieldsOf({ bridgeInterface: text(), interfaceNamePrefix: text() }),
  detectLocalMode: oneOf(['ClusterCIDR', 'NodeCIDR', 'BridgeInterface', 'InterfaceNamePrefix']),
  enableProfiling: flag(),
  featureGates: map(flag()),
  healthzBindAddress: text(),
  iptables: fieldsOf({ ...RULES, localhostNodePorts: flag() }),
  logging: jsonObject(),
  metricsBindAddress: text(),
  mode: oneOf(['iptables', 'nftables']),
  nftables: fieldsOf(RULES),
  nodePortAddresses: list(text()),
  oomScoreAdj: integer({ min: -1000, max: 1000 }),
  showHiddenMetricsForVersion: text(),
});
