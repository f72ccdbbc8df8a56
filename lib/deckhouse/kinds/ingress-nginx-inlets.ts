import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { isUnresolved } from '../../core/schema/check-schema';
import { flag, integer, list, map, object, optional, text } from '../../core/schema/schema';
import { NETWORK_FORM } from '../../core/values/ip';
import { LABEL_KEY_FORM } from '../../core/values/labels';
import type { DeckhouseRelease } from '../release';

/** How external traffic reaches the controller. */
export type IngressInlet =
  | 'LoadBalancer'
  | 'LoadBalancerWithProxyProtocol'
  | 'LoadBalancerWithSSLPassthrough'
  | 'HostPort'
  | 'HostPortWithProxyProtocol'
  | 'HostPortWithSSLPassthrough'
  | 'HostWithFailover';

/** Options of the inlet `LoadBalancerWithSSLPassthrough`. The other load balancer inlets have them too. */
export interface IngressPassthroughLoadBalancer {
  /**
   * IPv4 networks that can reach the load balancer. Some clouds ignore it.
   *
   * @default - all
   */
  readonly sourceRanges?: readonly string[];
  /**
   * Annotations of the Service, for the cloud's controller.
   *
   * @default - none
   */
  readonly annotations?: Readonly<Record<string, string>>;
  /**
   * Class of the load balancer: `loadBalancerClass` of the Service. On static hosts the class of MetalLB.
   *
   * @default - the cluster's default
   */
  readonly loadBalancerClass?: string;
  /**
   * Port for http. If you set one of the two ports, only the ports that you set are open. Since 1.76.
   *
   * @default 80
   */
  readonly httpPort?: number;
  /**
   * Port for https.
   *
   * Since 1.76.
   *
   * @default 443
   */
  readonly httpsPort?: number;
}

/** Options of the inlet `LoadBalancerWithProxyProtocol`. */
export interface IngressProxyLoadBalancer extends IngressPassthroughLoadBalancer {
  /**
   * Networks whose headers about the client's address are trusted. Since 1.75.
   *
   * @default - all: 0.0.0.0/0
   */
  readonly acceptClientIPHeadersFrom?: readonly string[];
}

/** Options of the inlet `LoadBalancer`. */
export interface IngressLoadBalancer extends IngressProxyLoadBalancer {
  /**
   * Whether a proxy in front sets the `X-Forwarded-*` headers.
   *
   * @default false
   */
  readonly behindL7Proxy?: boolean;
  /**
   * The header with the client's address, for `behindL7Proxy`.
   *
   * @default 'X-Forwarded-For'
   */
  readonly realIPHeader?: string;
}

/**
 * Options of the inlet `HostPortWithSSLPassthrough`. The other host port inlets have them too. Set at least one port.
 */
export interface IngressPassthroughHostPort {
  /**
   * Port on the nodes for http.
   *
   * @default - no http
   */
  readonly httpPort?: number;
  /**
   * Port on the nodes for https. Not 6443, the port of the API server.
   *
   * @default - no https
   */
  readonly httpsPort?: number;
}

/** Options of the inlet `HostPortWithProxyProtocol`. */
export interface IngressProxyHostPort extends IngressPassthroughHostPort {
  /**
   * Networks whose headers about the client's address are trusted. Since 1.75.
   *
   * @default - all: 0.0.0.0/0
   */
  readonly acceptClientIPHeadersFrom?: readonly string[];
}

/** Options of the inlet `HostPort`. */
export interface IngressHostPort extends IngressProxyHostPort {
  /**
   * Whether a proxy in front sets the `X-Forwarded-*` headers.
   *
   * @default false
   */
  readonly behindL7Proxy?: boolean;
  /**
   * The header with the client's address, for `behindL7Proxy`.
   *
   * @default 'X-Forwarded-For'
   */
  readonly realIPHeader?: string;
}

const PORT = integer({ min: 1, max: 65535 });
const TRUSTED = {
  acceptClientIPHeadersFrom: optional(list(text(NETWORK_FORM)), { since: '1.75', platformDefault: '0.0.0.0/0' }),
};
const FORWARDED = {
  behindL7Proxy: optional(flag()),
  realIPHeader: optional(text(), { platformDefault: 'X-Forwarded-For' }),
};
const BALANCER = {
  sourceRanges: optional(list(text(NETWORK_FORM))),
  annotations: optional(map(text(), LABEL_KEY_FORM)),
  loadBalancerClass: optional(text()),
  // The ports were seen in the schemas of 1.76; the release that introduced them is not known.
  httpPort: optional(PORT, { since: '1.76', platformDefault: '80' }),
  httpsPort: optional(PORT, { since: '1.76', platformDefault: '443' }),
};
const PORTS = { httpPort: optional(PORT), httpsPort: optional(PORT) };

/** The schemas of the inlet options. */
export const INLETS = {
  loadBalancer: optional(object<IngressLoadBalancer>({ ...BALANCER, ...TRUSTED, ...FORWARDED })),
  loadBalancerWithProxyProtocol: optional(object<IngressProxyLoadBalancer>({ ...BALANCER, ...TRUSTED })),
  loadBalancerWithSSLPassthrough: optional(object<IngressPassthroughLoadBalancer>(BALANCER)),
  hostPort: optional(object<IngressHostPort>({ ...PORTS, ...TRUSTED, ...FORWARDED })),
  hostPortWithProxyProtocol: optional(object<IngressProxyHostPort>({ ...PORTS, ...TRUSTED })),
  hostPortWithSSLPassthrough: optional(object<IngressPassthroughHostPort>(PORTS)),
};

const HOST_PORTS = {
  HostPort: 'hostPort',
  HostPortWithProxyProtocol: 'hostPortWithProxyProtocol',
  HostPortWithSSLPassthrough: 'hostPortWithSSLPassthrough',
} as const satisfies Partial<Record<IngressInlet, keyof typeof INLETS>>;
type HostPortField = (typeof HOST_PORTS)[keyof typeof HOST_PORTS];
const API_SERVER = 6443;

/** The fields whose validity depends on the inlet. */
interface ByInlet {
  readonly inlet: IngressInlet;
  readonly controllerVersion?: string;
  readonly enableHTTP3?: boolean;
  readonly enableIstioSidecar?: boolean;
  readonly nginxProfilingEnabled?: boolean;
  readonly hostPort?: IngressHostPort;
  readonly hostPortWithProxyProtocol?: IngressProxyHostPort;
  readonly hostPortWithSSLPassthrough?: IngressPassthroughHostPort;
}

/** Reports settings that do not match the controller's inlet. */
export function validateInlet(spec: ByInlet, release: DeckhouseRelease): readonly Diagnostic[] {
  const { inlet, controllerVersion, enableHTTP3, enableIstioSidecar, nginxProfilingEnabled } = spec;
  const problems: Diagnostic[] = [];
  const refuse = (property: string, message: string, fix: string): void =>
    void problems.push({ type: CORE.severalOfChoice, details: { message, property: `spec.${property}`, fix } });
  if (enableHTTP3 === true && inlet.endsWith('WithProxyProtocol')) {
    refuse('enableHTTP3', `HTTP/3 does not work with the inlet ${inlet}`, 'remove enableHTTP3, or change the inlet');
  }
  if (enableIstioSidecar === true && inlet === 'HostWithFailover') {
    refuse('enableIstioSidecar', "Istio's sidecar does not work with the inlet HostWithFailover", 'remove it');
  }
  // From 1.70 on, every controller version supports HTTP/3.
  const needsVersion =
    (enableHTTP3 === true && !release.has('http3InEveryController')) || nginxProfilingEnabled === true;
  if (needsVersion && controllerVersion !== '1.10') {
    const message = `${enableHTTP3 === true ? 'HTTP/3' : 'profiling'} needs the controller version to be set explicitly to 1.10`;
    const details = { message, property: 'spec.controllerVersion', fix: "write controllerVersion: '1.10'" };
    problems.push({ type: CORE.requiredField, details });
  }
  return [
    ...problems,
    ...Object.entries(HOST_PORTS).flatMap(([owner, key]) => validatePort(spec, key, owner === inlet)),
  ];
}

/** Validates the ports of an inlet. The options of an unused inlet also need a port. */
function validatePort(spec: ByInlet, key: HostPortField, isNeeded: boolean): readonly Diagnostic[] {
  const ports = spec[key] ?? undefined;
  if (isUnresolved(ports) || (ports === undefined && !isNeeded)) return [];
  const { httpPort, httpsPort } = ports ?? {};
  if ((httpPort ?? httpsPort ?? undefined) === undefined) {
    const message = `${isNeeded ? `the inlet ${spec.inlet}` : key} has no port`;
    const details = { message, property: `spec.${key}`, fix: `add ${key}: { httpPort: 80, httpsPort: 443 }` };
    return [{ type: CORE.requiredField, details }];
  }
  if (httpsPort !== API_SERVER) return [];
  const details = {
    message: 'port 6443 is already used by the API server',
    property: `spec.${key}.httpsPort`,
    given: '6443',
  };
  return [{ type: CORE.outOfRange, details }];
}
