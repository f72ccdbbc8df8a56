import { isUnresolved } from '../../core/schema/check-schema';
import { flag, integer, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { NETWORK_FORM } from '../../core/values/ip';
import { LABEL_KEY_FORM } from '../../core/values/labels';
import { INGRESS_CLASS } from '../settings/patterns';
import type { ModuleToleration } from '../settings/placement';
import { NODE_SELECTOR, TOLERATIONS } from '../settings/placement';
import type {
  IngressHostPort,
  IngressInlet,
  IngressLoadBalancer,
  IngressPassthroughHostPort,
  IngressPassthroughLoadBalancer,
  IngressProxyHostPort,
  IngressProxyLoadBalancer,
} from './ingress-nginx-inlets';
import { validateInlet, INLETS } from './ingress-nginx-inlets';
import type {
  IngressCustomErrors,
  IngressDefaultCertificate,
  IngressGeoIP2,
  IngressHsts,
  IngressResourcesRequests,
} from './ingress-nginx-options';
import { CUSTOM_ERRORS, DEFAULT_CERTIFICATE, GEO_IP2, HSTS, RESOURCES_REQUESTS } from './ingress-nginx-options';
import type { PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/**
 * The fields of an IngressNginxController. From 1.77 on the module is released separately, and its fields no longer
 * follow the release.
 *
 * @see https://deckhouse.io/modules/ingress-nginx/cr.html#ingressnginxcontroller
 */
export interface IngressNginxControllerSpec {
  /**
   * How external traffic reaches the controller: a Service of type LoadBalancer, or node host ports, which are
   * available on static hosts. `HostWithFailover` uses ports 80 and 443 of the nodes, with a second controller as a
   * backup. It cannot be changed later.
   */
  readonly inlet: IngressInlet;
  /**
   * The class of the Ingresses that it serves. `nginx` also serves those without a class.
   *
   * @default 'nginx'
   */
  readonly ingressClass?: string;
  /**
   * Version of the controller. `1.9`: until 1.75. `1.12`: since 1.70. `1.14`: since 1.76.
   *
   * @default - the version in the module's settings
   */
  readonly controllerVersion?: '1.9' | '1.10' | '1.12' | '1.14';
  /**
   * Options of the inlet `LoadBalancer`.
   *
   * @default - none
   */
  readonly loadBalancer?: IngressLoadBalancer;
  /**
   * Options of the inlet `LoadBalancerWithProxyProtocol`.
   *
   * @default - none
   */
  readonly loadBalancerWithProxyProtocol?: IngressProxyLoadBalancer;
  /**
   * Options of the inlet `LoadBalancerWithSSLPassthrough`.
   *
   * @default - none
   */
  readonly loadBalancerWithSSLPassthrough?: IngressPassthroughLoadBalancer;
  /**
   * Options of the inlet `HostPort`, which requires them.
   *
   * @default - none
   */
  readonly hostPort?: IngressHostPort;
  /**
   * Options of the inlet `HostPortWithProxyProtocol`, which requires them.
   *
   * @default - none
   */
  readonly hostPortWithProxyProtocol?: IngressProxyHostPort;
  /**
   * Options of the inlet `HostPortWithSSLPassthrough`, which requires them.
   *
   * @default - none
   */
  readonly hostPortWithSSLPassthrough?: IngressPassthroughHostPort;
  /**
   * Labels of the nodes for its Pods.
   *
   * @default - nodes with the role frontend, otherwise system
   */
  readonly nodeSelector?: Readonly<Record<string, string>>;
  /**
   * Taints that its Pods tolerate.
   *
   * @default - those of the roles frontend and system
   */
  readonly tolerations?: readonly ModuleToleration[];
  /**
   * Minimum number of Pods behind a load balancer.
   *
   * @default 1
   */
  readonly minReplicas?: number;
  /**
   * Maximum number of Pods behind a load balancer.
   *
   * @default 1
   */
  readonly maxReplicas?: number;
  /**
   * IPv4 networks from which connections are accepted.
   *
   * @default - all
   */
  readonly acceptRequestsFrom?: readonly string[];
  /**
   * The certificate for Ingresses without one.
   *
   * @default - a self-signed one
   */
  readonly defaultSSLCertificate?: IngressDefaultCertificate;
  /**
   * Tell browsers to use only https.
   *
   * @default false
   */
  readonly hsts?: boolean;
  /**
   * Options of `hsts`.
   *
   * @default - for a year
   */
  readonly hstsOptions?: IngressHsts;
  /**
   * GeoIP databases, which map addresses to countries and cities.
   *
   * @default - none
   */
  readonly geoIP2?: IngressGeoIP2;
  /**
   * Also accept old versions of TLS.
   *
   * @default false
   */
  readonly legacySSL?: boolean;
  /**
   * Disable HTTP/2.
   *
   * @default false
   */
  readonly disableHTTP2?: boolean;
  /**
   * Enable HTTP/3. Cannot be combined with the proxy protocol.
   *
   * @default false
   */
  readonly enableHTTP3?: boolean;
  /**
   * Options of nginx: the ConfigMap of the controller.
   *
   * @default - none
   */
  readonly config?: Readonly<Record<string, string>>;
  /**
   * Headers that are added to every request.
   *
   * @default - none
   */
  readonly additionalHeaders?: Readonly<Record<string, string>>;
  /**
   * Fields that are added to every line of the log.
   *
   * @default - none
   */
  readonly additionalLogFields?: Readonly<Record<string, string>>;
  /**
   * Resource requests of its Pods.
   *
   * @default - set by the vertical autoscaler
   */
  readonly resourcesRequests?: IngressResourcesRequests;
  /**
   * A Service that answers in place of a failed application.
   *
   * @default - none
   */
  readonly customErrors?: IngressCustomErrors;
  /**
   * Accept headers with an underscore in their name.
   *
   * @default false
   */
  readonly underscoresInHeaders?: boolean;
  /**
   * How long a terminating Pod still reports that it is healthy, in seconds.
   *
   * @default - the Deckhouse default
   */
  readonly waitLoadBalancerOnTerminating?: number;
  /**
   * Stop Pods at random, for tests.
   *
   * @default false
   */
  readonly chaosMonkey?: boolean;
  /**
   * Check Ingresses before they are accepted.
   *
   * @default true
   */
  readonly validationEnabled?: boolean;
  /**
   * Check the annotations of Ingresses.
   *
   * @default false
   */
  readonly annotationValidationEnabled?: boolean;
  /**
   * Run Istio's sidecar in its Pods. Cannot be combined with the inlet `HostWithFailover`.
   *
   * @default false
   */
  readonly enableIstioSidecar?: boolean;
  /**
   * Annotations of its Pods.
   *
   * Since 1.69.
   *
   * @default - none
   */
  readonly controllerPodsAdditionalAnnotations?: Readonly<Record<string, string>>;
  /**
   * Log level. Since 1.70.
   *
   * @default 'Info'
   */
  readonly controllerLogLevel?: 'Error' | 'Warn' | 'Info' | 'Extended' | 'Debug' | 'Trace';
  /**
   * Measure the memory of nginx. Only with version 1.10. Since 1.73.
   *
   * @default false
   */
  readonly nginxProfilingEnabled?: boolean;
}

const OFF = { platformDefault: 'false' };
const TEXTS = map(text());

export const INGRESS_NGINX_CONTROLLER_SPEC = object<IngressNginxControllerSpec>({
  inlet: required(
    oneOf<IngressInlet>([
      'LoadBalancer',
      'LoadBalancerWithProxyProtocol',
      'LoadBalancerWithSSLPassthrough',
      'HostPort',
      'HostPortWithProxyProtocol',
      'HostPortWithSSLPassthrough',
      'HostWithFailover',
    ]),
    { change: 'refused' },
  ),
  ingressClass: optional(INGRESS_CLASS, { platformDefault: 'nginx' }),
  controllerVersion: optional(
    oneOf(['1.9', '1.10', '1.12', '1.14'], {
      '1.9': { until: '1.75' },
      '1.12': { since: '1.70' },
      '1.14': { since: '1.76' },
    }),
  ),
  ...INLETS,
  nodeSelector: optional(NODE_SELECTOR),
  tolerations: optional(TOLERATIONS),
  minReplicas: optional(integer({ min: 1 }), { platformDefault: '1' }),
  maxReplicas: optional(integer({ min: 1 }), { platformDefault: '1' }),
  acceptRequestsFrom: optional(list(text(NETWORK_FORM))),
  defaultSSLCertificate: optional(DEFAULT_CERTIFICATE),
  hsts: optional(flag(), OFF),
  hstsOptions: optional(HSTS),
  geoIP2: optional(GEO_IP2),
  legacySSL: optional(flag()),
  disableHTTP2: optional(flag(), OFF),
  enableHTTP3: optional(flag(), OFF),
  config: optional(TEXTS),
  additionalHeaders: optional(TEXTS),
  additionalLogFields: optional(TEXTS),
  resourcesRequests: optional(RESOURCES_REQUESTS),
  customErrors: optional(CUSTOM_ERRORS),
  underscoresInHeaders: optional(flag(), OFF),
  waitLoadBalancerOnTerminating: optional(integer({ min: 0, unit: 's' })),
  chaosMonkey: optional(flag(), OFF),
  validationEnabled: optional(flag(), { platformDefault: 'true' }),
  annotationValidationEnabled: optional(flag(), OFF),
  enableIstioSidecar: optional(flag()),
  controllerPodsAdditionalAnnotations: optional(map(text(), LABEL_KEY_FORM), { since: '1.69' }),
  controllerLogLevel: optional(oneOf(['Error', 'Warn', 'Info', 'Extended', 'Debug', 'Trace']), {
    since: '1.70',
    platformDefault: 'Info',
  }),
  nginxProfilingEnabled: optional(flag(), { since: '1.73' }),
});

export const INGRESS_NGINX_CONTROLLER: PlatformKind = {
  kind: 'IngressNginxController',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: { spec: required(INGRESS_NGINX_CONTROLLER_SPEC) },
  name: OBJECT_NAME,
  validate: ({ spec }, _name, release) =>
    isUnresolved(spec) ? [] : validateInlet(spec as IngressNginxControllerSpec, release),
};
