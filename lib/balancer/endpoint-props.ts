import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { HOST_NAME_PATTERN, PLAIN_PATH_PATTERN } from '../core/schema/patterns';
import { OBJECT } from '../core/schema/props';
import { integer, optional, required, text } from '../core/schema/schema';
import { BALANCER } from './codes';
import type { HaproxyStats } from './haproxy/sections';
import { PORT_RANGE } from './patterns';
import type { BalancerPrograms } from './programs';
import { PROGRAMS } from './programs';

/** The name and port of an endpoint. */
export interface EndpointProps {
  /** The DNS name of the API. It is in every kubeconfig and in certificates, and cannot be changed later. */
  readonly name: string;
  /** The port of the API. */
  readonly port: number;
}

/** The props that `NodeLocalEndpoint` and `KeepalivedEndpoint` share. */
export interface BalancerEndpointProps extends BalancerOptions {
  /**
   * The DNS name of the API. It is in every kubeconfig and in certificates, and cannot be changed later.
   *
   * @default - `api.CLUSTER.internal`, or that of the surrounding node-local endpoint
   */
  readonly name?: string;
  /**
   * The port of the API. It cannot be changed later, and Pods in the host network cannot use it.
   *
   * @default - 7445, or that of the surrounding node-local endpoint
   */
  readonly port?: number;
  /**
   * Where haproxy and keepalived come from. `BalancerHosts` use their own packages.
   *
   * @default - as in the surrounding node-local endpoint; otherwise the image if it contains them, packages on Debian and
   * Ubuntu, and the bakery's haproxy 3.4.9 and keepalived 2.3.4 on Flatcar
   */
  readonly programs?: BalancerPrograms;
}

/** Settings of the load balancer of an endpoint. */
export interface BalancerOptions {
  /**
   * The cluster's CA file on the load balancer hosts, for example /etc/kubernetes/pki/ca.crt. It must exist when
   * haproxy starts, even if the cluster does not exist yet.
   *
   * @default - the distribution's CA file. Without one, and on `BalancerHosts`, checks do not verify API
   * servers, with a warning
   */
  readonly ca?: string;
  /**
   * The port of the health page on each host.
   *
   * @default 8404
   */
  readonly healthPort?: number;
  /**
   * The haproxy statistics page.
   *
   * @default - none
   */
  readonly stats?: HaproxyStats;
}

/** The fields of `EndpointProps`. */
export const ENDPOINT = {
  name: required(text(HOST_NAME_PATTERN)),
  port: required(integer(PORT_RANGE)),
};

/** The fields of `BalancerEndpointProps`. */
export const BALANCER_ENDPOINT = {
  name: optional(text(HOST_NAME_PATTERN)),
  port: optional(integer(PORT_RANGE)),
  programs: optional(PROGRAMS),
  ca: optional(text(PLAIN_PATH_PATTERN)),
  healthPort: optional(integer(PORT_RANGE)),
  // The haproxy schema validates it.
  stats: OBJECT,
};

/** Only the options that were given, for the props of a balancer. */
export function givenOptions({ ca, healthPort, stats }: BalancerOptions): BalancerOptions {
  return {
    ...(ca === undefined ? {} : { ca }),
    ...(healthPort === undefined ? {} : { healthPort }),
    ...(stats === undefined ? {} : { stats }),
  };
}

/** Reports a name that is, or looks like, an IP address. */
export function validateName({ name = '' }: Partial<EndpointProps>): readonly Diagnostic[] {
  const isNumber = /^\d+$/.test(name.split('.').at(-1) ?? '');
  return isNumber ? [problem(BALANCER.notAName, 'name', 'it is not a DNS name', { given: name })] : [];
}
