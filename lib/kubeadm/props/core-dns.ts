import { ANY_LABEL } from '../../core/schema/patterns';
import { integer, list, map, object, optional, text } from '../../core/schema/schema';

/** Settings of the CoreDNS that kubeadm installs. The rest of its Corefile stays as the cluster has it. */
export interface CoreDnsOptions {
  /**
   * Domains that have their own DNS servers: `{ 'corp.example.org': ['10.0.0.53', '10.0.0.54:5353'] }`. A domain must not
   * overlap `dnsDomain` (KV6671).
   *
   * @default - none
   */
  readonly stubDomains?: Readonly<Record<string, readonly string[]>>;
  /**
   * The DNS servers for all other names outside the cluster: IPv4 addresses, each with an optional port.
   *
   * @default - those in /etc/resolv.conf of the node
   */
  readonly upstreamServers?: readonly string[];
  /**
   * The number of Pods. Leave it out if an autoscaler sets it.
   *
   * @default - 2 at first; kvorum then leaves the number alone
   */
  readonly replicas?: number;
}

const OCTET = String.raw`(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)`;
const PORT = String.raw`(?:[1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])`;

// A Corefile has no quoting that would make other text safe. CoreDNS exits with more than 15 servers.
const SERVERS = list(
  text({
    pattern: new RegExp(`^${OCTET}(?:\\.${OCTET}){3}(?::${PORT})?$`),
    form: 'an IPv4 address with an optional port, for example 10.0.0.53 or 10.0.0.53:5353',
  }),
  { minItems: 1, maxItems: 15, unique: true },
);
const DOMAIN = {
  pattern: new RegExp(`^(?=.{1,253}$)(?!.*[^.]{64})${ANY_LABEL}(?:\\.${ANY_LABEL})*$`),
  form: 'a DNS domain in lower case, without a final dot, for example corp.example.org',
};

/** The schema of `CoreDnsOptions`. */
export const CORE_DNS = object<CoreDnsOptions>({
  stubDomains: optional(map(SERVERS, DOMAIN)),
  upstreamServers: optional(SERVERS),
  replicas: optional(integer({ min: 1, max: 1000, unit: 'Pods' })),
});
