import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { Findings } from '../../core/errors/findings';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { fieldAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { Duration } from '../../core/values/duration';
import { IPV6_FORM, isIpAddress } from '../../core/values/host';
import { Cidr, Ipv4, NETWORK_FORM } from '../../core/values/ip';
import { coreDnsOptions } from '../configuration/addon-settings';
import { DNS_DOMAIN, SERVICE_SUBNET } from '../configuration/cluster-configuration';
import { CLUSTER } from '../facts/codes/cluster';
import { KUBE_PROXY_FIELDS } from '../facts/kube-proxy-fields';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmProps } from '../props/kubeadm-props';
import type { KubeProxyOptions } from '../props/kube-proxy';

const KUBE_PROXY = 'distribution.kubeProxy';
const CORE_DNS = 'distribution.coreDns';

/** Reports settings with which kube-proxy or CoreDNS would exit or fail, and flags that `exposeMetrics` would override. */
export function validateAddons(plan: ClusterPlan): readonly Diagnostic[] {
  return [...validateKubeProxy(plan), ...validateCoreDns(plan.props), ...validateMetrics(plan.props)];
}

function validateKubeProxy({ props: { kubeProxy }, hosts }: ClusterPlan): readonly Diagnostic[] {
  if (!isPlain(kubeProxy)) return [];
  const wrong = checkSchema(KUBE_PROXY_FIELDS, kubeProxy, KUBE_PROXY, ANY_TARGET);
  if (wrong.length > 0) return wrong;
  return [
    ...validateListeners(kubeProxy, hosts.length),
    ...validateNetworks(kubeProxy),
    ...validatePeriods(kubeProxy),
    ...validateLocalTraffic(kubeProxy),
  ];
}

function rejectField(field: string, message: string, more: { given?: string; allowed?: string }): Diagnostic {
  return problem(CLUSTER.kubeProxySettings, `${KUBE_PROXY}.${field}`, message, more);
}

function validateListeners(fields: KubeProxyOptions, hostCount: number): readonly Diagnostic[] {
  return ['healthzBindAddress', 'metricsBindAddress'].flatMap((field) => {
    const given = stringAt(fields, field) ?? '';
    if (given === '') return [];
    const [, address = given, port = '1'] = /^\[(.+)\]:(\d+)$/.exec(given) ?? /^([^:]+):(\d+)$/.exec(given) ?? [];
    if (!isIpAddress(address) || Number(port) < 1 || Number(port) > 65535) {
      return rejectField(field, 'the value is not an address', {
        given,
        allowed: 'an IP address with an optional port',
      });
    }
    if (hostCount === 1 || /^(?:0\.0\.0\.0|127\..*|::1?)$/.test(address)) return [];
    const allowed = '0.0.0.0 or 127.0.0.1, with an optional port';
    return rejectField(field, 'all nodes get this address, but only one can listen on it', { given, allowed });
  });
}

function isNetwork(value: string): boolean {
  const [, address = '', length] = /^(.+)\/(\d{1,3})$/.exec(value) ?? [];
  return NETWORK_FORM.pattern!.test(value) || (IPV6_FORM.pattern.test(address) && Number(length) <= 128);
}

function validateNetworks(fields: KubeProxyOptions): readonly Diagnostic[] {
  const ofNodePorts = itemsAt(fields, 'nodePortAddresses').map(String);
  const networks = {
    clusterCIDR: stringAt(fields, 'clusterCIDR')?.match(/[^,]+/g) ?? [],
    nodePortAddresses: ofNodePorts.join() === 'primary' ? [] : ofNodePorts,
  };
  return Object.entries(networks).flatMap(([field, values]) => {
    const allowed = `networks such as 10.0.0.0/8${field === 'clusterCIDR' ? '' : ", or only 'primary'"}`;
    return values
      .filter((given) => !isNetwork(given))
      .map((given) => rejectField(field, 'the value is not a network', { given, allowed }));
  });
}

function validatePeriods(fields: KubeProxyOptions): readonly Diagnostic[] {
  const { mode = 'iptables' } = fields;
  // kube-proxy takes its default for 0.
  const seconds = (field: string, otherwise: number): number => {
    const span = stringAt(fields, mode, field) ?? '';
    return (Duration.isValid(span) && Duration.parse(span).seconds) || otherwise;
  };
  const [shortest, longest] = [seconds('minSyncPeriod', 1), seconds('syncPeriod', 30)];
  if (shortest <= longest) return [];
  const more = { given: `${shortest}s`, allowed: `at most ${longest}s` };
  return [rejectField(`${mode}.minSyncPeriod`, 'minSyncPeriod exceeds syncPeriod', more)];
}

function validateLocalTraffic(fields: KubeProxyOptions): readonly Diagnostic[] {
  const given = stringAt(fields, 'detectLocalMode') ?? '';
  const needed = { BridgeInterface: 'bridgeInterface', InterfaceNamePrefix: 'interfaceNamePrefix' }[given];
  if (needed === undefined || (fieldAt(fields, 'detectLocal', needed) ?? '') !== '') return [];
  return [rejectField('detectLocalMode', `this mode needs detectLocal.${needed}, which is not set`, { given })];
}

function validateCoreDns(props: KubeadmProps): readonly Diagnostic[] {
  const { stubDomains = {}, upstreamServers = [] } = coreDnsOptions(props) ?? {};
  const { dnsDomain = DNS_DOMAIN, serviceSubnet = SERVICE_SUBNET } = props;
  const overlapping = Object.keys(stubDomains).filter(
    (domain) => `.${dnsDomain}`.endsWith(`.${domain}`) || `.${domain}`.endsWith(`.svc.${dnsDomain}`),
  );
  const servers = [
    ...upstreamServers.map((server) => ['upstreamServers', server] as const),
    ...Object.values(stubDomains).flatMap((list) => list.map((server) => ['stubDomains', server] as const)),
  ];
  return [
    ...overlapping.map((given) =>
      problem(CLUSTER.coreDnsSettings, `${CORE_DNS}.stubDomains`, `the domain overlaps ${dnsDomain}`, {
        given,
        fix: `list only domains that neither contain ${dnsDomain} nor are part of svc.${dnsDomain}`,
      }),
    ),
    ...servers
      .filter(([, server]) => isCoreDns(server, serviceSubnet))
      .map(([field, given]) =>
        problem(CLUSTER.coreDnsSettings, `${CORE_DNS}.${field}`, 'this address leads to the CoreDNS Pod itself', {
          given,
          allowed: 'the address of a DNS server that Pods can reach',
        }),
      ),
  ];
}

/** kubeadm gives the DNS Service the tenth address of the Service network. */
function isCoreDns(server: string, serviceSubnet: string): boolean {
  const [address = ''] = server.split(':');
  const first = Cidr.lenient(serviceSubnet)?.network.toNumber();
  return /^(?:127|0)\./.test(address) || Ipv4.parse(address).toNumber() - 10 === first;
}

const LISTENER_FLAGS = {
  controllerManager: ['bind-address', 'secure-port'],
  scheduler: ['bind-address', 'secure-port'],
  etcd: ['listen-metrics-urls'],
} as const;

function validateMetrics({ exposeMetrics, extraArgs, kubeProxy }: KubeadmProps): readonly Diagnostic[] {
  if (exposeMetrics !== true) return [];
  const paths = [
    ...Object.entries(LISTENER_FLAGS).flatMap(([name, flags]) => flags.map((flag) => ['extraArgs', name, flag])),
    ['kubeProxy', 'metricsBindAddress'],
  ];
  return paths.flatMap((path) => {
    const given = stringAt({ extraArgs, kubeProxy }, ...path);
    if (given === undefined) return [];
    const more = { given, fix: 'leave it out; it follows from exposeMetrics' };
    return problem(
      CLUSTER.ownedFlag,
      `distribution.${path.join('.')}`,
      `${path.at(-1)} is already set by kvorum`,
      more,
    );
  });
}

/** Reports at synth a Corefile of the program, which would take turns with the settings of `coreDns`. */
export function checkOwnCorefile(cluster: Construct, props: KubeadmProps): void {
  const { stubDomains = {}, upstreamServers } = coreDnsOptions(props) ?? {};
  if (Object.keys(stubDomains).length === 0 && upstreamServers === undefined) return;
  const isCorefile = (one: unknown): boolean =>
    ApiObject.isApiObject(one) &&
    one.kind === 'ConfigMap' &&
    one.name === 'coredns' &&
    one.metadata.namespace === 'kube-system';
  Findings.of(cluster).addCheck(() =>
    cluster.node
      .findAll()
      .filter(isCorefile)
      .map((scope) => ({
        ...problem(CLUSTER.coreDnsSettings, CORE_DNS, 'the program also has the ConfigMap coredns', {
          fix: 'remove that ConfigMap from the program, or write the stub domains and upstream servers in its Corefile',
        }),
        scope,
      })),
  );
}
