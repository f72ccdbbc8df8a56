import { flag, integer, list, map, object, oneOf, optional, text } from '../../core/schema/schema';
import { ADDRESS_OR_NETWORK_FORM, NETWORK_FORM } from '../../core/values/ip';
import { LABEL_KEY_FORM } from '../../core/values/labels';
import { INGRESS_CLASS } from './patterns';

/** The API through a Service of type LoadBalancer. */
export interface PublishedLoadBalancer {
  /**
   * Whether it is enabled. Before settings version 3 the presence of the block decides, so `false` removes the block
   * there.
   *
   * @default false
   */
  readonly enabled?: boolean;
  /**
   * Annotations of the Service, for the cloud's controller.
   *
   * @default - none
   */
  readonly annotations?: Readonly<Record<string, string>>;
  /**
   * IPv4 networks that can reach the API.
   *
   * @default - all
   */
  readonly sourceRanges?: readonly string[];
  /**
   * Port of the load balancer, 1 to 65534.
   *
   * @default 443
   */
  readonly port?: number;
}

/** Certificates from the cluster's issuer. */
export interface PublishedIngressGlobalHttps {
  /**
   * CA certificate (PEM) for generated kubeconfigs.
   *
   * @default - none
   */
  readonly kubeconfigGeneratorMasterCA?: string;
}

/** Certificates of the published API. */
export interface PublishedIngressHttps {
  /**
   * `SelfSigned`: a separate CA. `Global`: as in the module global.
   *
   * @default 'SelfSigned'
   */
  readonly mode?: 'SelfSigned' | 'Global';
  /**
   * Options of `Global`.
   *
   * @default - none
   */
  readonly global?: PublishedIngressGlobalHttps;
}

/** The API through an Ingress. */
export interface PublishedIngress {
  /**
   * Whether the Ingress is created.
   *
   * @default false
   */
  readonly enabled?: boolean;
  /**
   * Class of the Ingress.
   *
   * @default - the class of the module global
   */
  readonly ingressClass?: string;
  /**
   * IPv4 addresses and networks that can reach the API.
   *
   * @default - all
   */
  readonly whitelistSourceRanges?: readonly string[];
  /**
   * Offer it in the kubeconfig generator.
   *
   * @default true
   */
  readonly addKubeconfigGeneratorEntry?: boolean;
  /**
   * Certificates of the published API.
   *
   * @default - self-signed
   */
  readonly https?: PublishedIngressHttps;
}

/** How the API is published outside the cluster. */
export interface PublishApi {
  /**
   * An Ingress. Since 1.77. Before, use `publishAPI` of the module user-authn.
   *
   * @default - none
   */
  readonly ingress?: PublishedIngress;
  /**
   * A load balancer. Before 1.77 it is written as `apiserver.loadBalancer`.
   *
   * @default - none
   */
  readonly loadBalancer?: PublishedLoadBalancer;
}

const LOAD_BALANCER_FIELDS = {
  annotations: optional(map(text(), LABEL_KEY_FORM)),
  sourceRanges: optional(list(text(NETWORK_FORM))),
  port: optional(integer({ min: 1, max: 65534 }), { platformDefault: '443' }),
};

/** The load balancer in settings versions 1 and 2: the block alone switches it on. */
export const BARE_LOAD_BALANCER = object<Omit<PublishedLoadBalancer, 'enabled'>>(LOAD_BALANCER_FIELDS);

/** The schema of publishing the API through an Ingress. */
export const PUBLISHED_INGRESS = object<PublishedIngress>({
  enabled: optional(flag(), { platformDefault: 'false' }),
  ingressClass: optional(INGRESS_CLASS),
  whitelistSourceRanges: optional(list(text(ADDRESS_OR_NETWORK_FORM))),
  addKubeconfigGeneratorEntry: optional(flag(), { platformDefault: 'true' }),
  https: optional(
    object<PublishedIngressHttps>({
      mode: optional(oneOf(['SelfSigned', 'Global']), { platformDefault: 'SelfSigned' }),
      global: optional(object<PublishedIngressGlobalHttps>({ kubeconfigGeneratorMasterCA: optional(text()) })),
    }),
  ),
});

export const PUBLISH_API = object<PublishApi>({
  ingress: optional(PUBLISHED_INGRESS, {
    since: '1.77',
    instead: 'before 1.77 it is publishAPI in the settings of the module user-authn',
  }),
  loadBalancer: optional(
    object<PublishedLoadBalancer>({
      enabled: optional(flag(), { platformDefault: 'false' }),
      ...LOAD_BALANCER_FIELDS,
    }),
  ),
});
