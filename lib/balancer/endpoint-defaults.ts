import { KvorumError, raise } from '../core/errors/error';
import { DnsName } from '../core/values/dns-name';
import type { ClusterContext } from '../roles/cluster-context';
import type { PlannedHost } from '../roles/plans';
import { BALANCER } from './codes';
import type { BalancerEndpointProps } from './endpoint-props';
import type { BalancerProgram } from './programs';
import { BalancerPrograms } from './programs';

// Running clusters depend on these defaults: another value would change their hosts.

/** Ingress controllers on the host network use 443, 8443 and 9443. Talos has its node-local balancer on this port, too. */
const PORT = 7445;
const IN_IMAGE = BalancerPrograms.inImage();
const PACKAGES = BalancerPrograms.packages();
const BAKERY = BalancerPrograms.bakery({ haproxy: { version: '3.4.9' }, keepalived: { version: '2.3.4' } });

/** Values for the props that an endpoint leaves out. */
export interface EndpointDefaults {
  readonly name?: string | undefined;
  readonly port?: number | undefined;
  readonly programs?: BalancerPrograms | undefined;
  readonly ca?: string | undefined;
}

/** The props of an endpoint with their defaults. `programs` is undefined if it follows from each host's system. */
export type FilledEndpointProps = BalancerEndpointProps & { readonly name: string; readonly port: number };

/**
 * Fills in the props that an endpoint leaves out.
 *
 * @throws KV6202 if the endpoint has no name, and the cluster's name cannot be part of one.
 */
export function fillEndpoint(
  context: ClusterContext,
  props: BalancerEndpointProps,
  defaults: EndpointDefaults,
): FilledEndpointProps {
  const { name = defaults.name ?? defaultName(context), port = defaults.port ?? PORT } = props;
  const { programs = defaults.programs, ca = defaults.ca } = props;
  return { ...props, name, port, ...(programs !== undefined && { programs }), ...(ca !== undefined && { ca }) };
}

function defaultName({ name: cluster, chart }: ClusterContext): string {
  const name = `api.${cluster.toLowerCase()}.internal`;
  if (DnsName.isSubdomain(name)) return name;
  const message = "the endpoint has no name, and the cluster's name cannot be part of a DNS name";
  const fix = "set the endpoint's name, for example name: 'api.prod.internal'";
  return raise(new KvorumError(BALANCER.notAName, chart, { message, property: 'endpoint.name', given: name, fix }));
}

/**
 * Where a host gets a binary if the program does not say.
 *
 * @throws KV6203 for a host whose system is unknown, or has no usual source.
 */
export function defaultPrograms(
  { chart }: ClusterContext,
  { name, machine }: PlannedHost,
  program: BalancerProgram,
): BalancerPrograms {
  const os = machine?.os;
  if (os?.contains[program] === true) return IN_IMAGE;
  if (os?.setup === 'installer') return PACKAGES;
  if (os?.variant === 'flatcar') return BAKERY;
  const reason = os === undefined ? 'its operating system is unknown' : `${os.name} has no default source`;
  const message = `${name} needs ${program}, but \`programs\` is not set, and ${reason}`;
  return raise(new KvorumError(BALANCER.noPrograms, chart, { message, property: 'endpoint.programs' }));
}
