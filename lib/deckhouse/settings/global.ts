import { ANY_LABEL, ANY_LABEL_PATTERN } from '../../core/schema/patterns';
import { flag, jsonObject, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { ControlPlaneRequests } from './control-plane-manager';
import { CPU_REQUEST, INGRESS_CLASS, MEMORY_REQUEST } from './patterns';

/** A gateway of the Gateway API. */
export interface GatewayReference {
  /** Name of the Gateway. */
  readonly name: string;
  /** Namespace of the Gateway. */
  readonly namespace: string;
}

/** Placement of modules' Pods. */
export interface ModulePlacement {
  /**
   * Keys of taints that Deckhouse's Pods tolerate, in addition to its own. Every other taint key of a node group must
   * be listed here, otherwise its nodes never become ready.
   *
   * @default - none
   */
  readonly customTolerationKeys?: readonly string[];
}

/** Certificates from cert-manager. */
export interface CertManagerHttps {
  /**
   * Name of the ClusterIssuer.
   *
   * @default 'letsencrypt'
   */
  readonly clusterIssuerName?: string;
}

/** A custom certificate. */
export interface CustomCertificateHttps {
  /**
   * Name of a Secret in the namespace d8-system.
   *
   * @default 'false': none
   */
  readonly secretName?: string;
}

/** Certificates of web interfaces. */
export interface ModulesHttps {
  /**
   * `Disabled`: no https. `CertManager`: a ClusterIssuer. `CustomCertificate`: a Secret. `OnlyInURI`: a proxy in
   * front of the cluster terminates https.
   *
   * @default 'CertManager'
   */
  readonly mode?: 'Disabled' | 'CertManager' | 'CustomCertificate' | 'OnlyInURI';
  /**
   * Options of `CertManager`.
   *
   * @default - letsencrypt
   */
  readonly certManager?: CertManagerHttps;
  /**
   * Options of `CustomCertificate`.
   *
   * @default - none
   */
  readonly customCertificate?: CustomCertificateHttps;
}

/** Resource requests of Deckhouse's Pods on one type of node. */
export interface NodeRequests {
  /**
   * CPU: a number of cores, or a string such as `300m`.
   *
   * @default - the Deckhouse default: 300m for every node
   */
  readonly cpu?: number | string;
  /**
   * Memory, for example `512Mi`.
   *
   * @default - the Deckhouse default: 512Mi for every node
   */
  readonly memory?: string;
}

/** Resource requests of Deckhouse's Pods. */
export interface ModulesResourcesRequests {
  /**
   * Requests for the control plane. Deprecated from 1.77 on, where `resourcesRequests` of the module
   * control-plane-manager takes precedence.
   *
   * @default - the Deckhouse default
   */
  readonly controlPlane?: ControlPlaneRequests;
  /**
   * Requests on every node. Until 1.67.
   *
   * @default - 300m and 512Mi
   */
  readonly everyNode?: NodeRequests;
  /**
   * Requests on masters. Until 1.67.
   *
   * @default - the Deckhouse default
   */
  readonly masterNode?: NodeRequests;
}

/** A proxy. Deprecated: use `proxy` of ClusterConfiguration. */
export interface ModulesProxy {
  /**
   * URL for http. No credentials, nothing after the port.
   *
   * @default - none
   */
  readonly httpProxy?: string;
  /**
   * URL for https. No credentials, nothing after the port.
   *
   * @default - none
   */
  readonly httpsProxy?: string;
  /**
   * Destinations that bypass the proxy: domains and networks, in lower case.
   *
   * @default - none
   */
  readonly noProxy?: readonly string[];
}

/** Ingresses of web interfaces. */
export interface ModulesIngress {
  /**
   * Whether modules create Ingresses.
   *
   * @default true
   */
  readonly enabled?: boolean;
  /**
   * Their class. It takes precedence over `modules.ingressClass`.
   *
   * @default 'nginx'
   */
  readonly ingressClass?: string;
}

/** Gateway API routes of web interfaces. */
export interface ModulesGatewayApi {
  /**
   * Whether modules create routes.
   *
   * @default - the Deckhouse default
   */
  readonly enabled?: boolean;
  /**
   * Their gateway. It takes precedence over `modules.gatewayAPIGateway`.
   *
   * @default - none
   */
  readonly gateway?: GatewayReference;
}

/** Settings that all modules share. */
export interface ModulesSettings {
  /**
   * Ingresses of web interfaces. Since 1.78.
   *
   * @default - enabled
   */
  readonly ingress?: ModulesIngress;
  /**
   * Gateway API routes of web interfaces. Since 1.78.
   *
   * @default - the Deckhouse default
   */
  readonly gatewayAPI?: ModulesGatewayApi;
  /**
   * Ingress class of web interfaces.
   *
   * @default 'nginx'
   */
  readonly ingressClass?: string;
  /**
   * Template for the DNS names of web interfaces: `%s` in the first label is replaced with the name of the interface,
   * for example `%s.prod.example.com`. It must not be in the cluster's own domain.
   *
   * @default - web interfaces are not published
   */
  readonly publicDomainTemplate?: string;
  /**
   * Nodes for the modules' Pods.
   *
   * @default - nodes without other taints
   */
  readonly placement?: ModulePlacement;
  /**
   * Certificates of web interfaces.
   *
   * @default - by cert-manager
   */
  readonly https?: ModulesHttps;
  /**
   * Resource requests of Deckhouse's Pods.
   *
   * @default - the Deckhouse default
   */
  readonly resourcesRequests?: ModulesResourcesRequests;
  /**
   * StorageClass for the modules' volumes. Before 1.67 it is written as `storageClass` at the top level.
   *
   * @default - the cluster's default
   */
  readonly storageClass?: string;
  /**
   * The gateway for web interfaces. Since 1.76.
   *
   * @default - none
   */
  readonly gatewayAPIGateway?: GatewayReference;
  /**
   * A proxy.
   *
   * Until 1.67.
   *
   * @default - none
   */
  readonly proxy?: ModulesProxy;
}

/** Settings that all applications share. */
export interface ApplicationsSettings {
  /**
   * Ingress class of web interfaces.
   *
   * @default 'nginx'
   */
  readonly ingressClass?: string;
  /**
   * Template for the DNS names of web interfaces: one `%s` in each of the first two labels, for example
   * `%s.%s.example.com`. The last known schema of 1.77 wants three, so both forms are accepted for that release.
   *
   * @default - web interfaces are not published
   */
  readonly publicDomainTemplate?: string;
  /**
   * Certificates of web interfaces.
   *
   * @default - by cert-manager
   */
  readonly https?: ModulesHttps;
  /**
   * How applications are updated. Since 1.78. Its fields are not checked.
   *
   * @default - the Deckhouse default
   */
  readonly update?: Readonly<Record<string, unknown>>;
}

/**
 * Settings of the module global, with the fields of the newest release. For older releases they are converted; settings
 * that a release does not have are rejected.
 */
export interface GlobalModuleSettings {
  /**
   * Run several replicas of Deckhouse's components, so that they survive the loss of a node.
   *
   * @default - true with more than one master
   */
  readonly highAvailability?: boolean;
  /**
   * The default StorageClass of the cluster.
   *
   * @default - chosen by the cloud provider
   */
  readonly defaultClusterStorageClass?: string;
  /**
   * Prefix of names in the cloud, at most 45 characters. It must be the prefix with which the cluster was created.
   * Since 1.78. Before, it is `cloud.prefix` of ClusterConfiguration.
   *
   * @default - as in ClusterConfiguration
   */
  readonly prefix?: string;
  /**
   * Settings that all modules share.
   *
   * @default - the Deckhouse default
   */
  readonly modules?: ModulesSettings;
  /**
   * Settings that all applications share.
   *
   * Since 1.77.
   *
   * @default - the Deckhouse default
   */
  readonly applications?: ApplicationsSettings;
}

/** The schema of the certificate settings of web interfaces. */
export const HTTPS = object<ModulesHttps>({
  mode: optional(oneOf(['Disabled', 'CertManager', 'CustomCertificate', 'OnlyInURI']), {
    platformDefault: 'CertManager',
  }),
  certManager: optional(
    object<CertManagerHttps>({ clusterIssuerName: optional(text(), { platformDefault: 'letsencrypt' }) }),
  ),
  customCertificate: optional(
    object<CustomCertificateHttps>({ secretName: optional(text(), { platformDefault: 'false' }) }),
  ),
});

const GATEWAY = object<GatewayReference>({ name: required(text()), namespace: required(text()) });
const PROXY_URL = text({
  pattern: /^https?:\/\/[0-9a-zA-Z.:-]+$/,
  form: 'http:// or https://, a host and a port; no credentials',
});
const HOLE = '([a-z0-9][-a-z0-9]*)?%s([-a-z0-9]*[a-z0-9])?';
/** The format of modules.publicDomainTemplate. */
const ONE_HOLE = text({
  pattern: new RegExp(`^${HOLE}(\\.${ANY_LABEL})*$`),
  form: 'a DNS name in lower case with %s once, in its first label, for example %s.example.com',
});
/** The format of applications.publicDomainTemplate. The third placeholder was dropped around the release of 1.77. */
const TWO_OR_THREE_HOLES = text({
  pattern: new RegExp(`^${HOLE}(\\.${HOLE}){1,2}(\\.${ANY_LABEL})*$`),
  form: 'a DNS name in lower case with %s once in each of its first two labels (in 1.77: three), for example %s.%s.example.com',
});

/** The schema of the module's settings, in the format of the newest release. */
export const GLOBAL = object<GlobalModuleSettings>({
  highAvailability: optional(flag()),
  defaultClusterStorageClass: optional(text()),
  prefix: optional(
    text({
      ...ANY_LABEL_PATTERN,
      maxLength: 45,
    }),
    { since: '1.78', instead: 'before 1.78 use cloud.prefix of ClusterConfiguration' },
  ),
  modules: optional(
    object<ModulesSettings>({
      ingress: optional(
        object<ModulesIngress>({
          enabled: optional(flag(), { platformDefault: 'true' }),
          ingressClass: optional(INGRESS_CLASS, { platformDefault: 'nginx' }),
        }),
        { since: '1.78', instead: 'before 1.78 use modules.ingressClass' },
      ),
      gatewayAPI: optional(object<ModulesGatewayApi>({ enabled: optional(flag()), gateway: optional(GATEWAY) }), {
        since: '1.78',
        instead: 'before 1.78 use modules.gatewayAPIGateway',
      }),
      ingressClass: optional(INGRESS_CLASS, { platformDefault: 'nginx' }),
      publicDomainTemplate: optional(ONE_HOLE),
      placement: optional(
        object<ModulePlacement>({ customTolerationKeys: optional(list(text({ minLength: 1 }), { unique: true })) }),
      ),
      https: optional(HTTPS),
      resourcesRequests: optional(
        object<ModulesResourcesRequests>({
          controlPlane: optional(
            object<ControlPlaneRequests>({ cpu: optional(CPU_REQUEST), memory: optional(MEMORY_REQUEST) }),
            { change: 'restarts the control plane' },
          ),
          everyNode: optional(
            object<NodeRequests>({
              cpu: optional(CPU_REQUEST, { platformDefault: '300m' }),
              memory: optional(MEMORY_REQUEST, { platformDefault: '512Mi' }),
            }),
            { until: '1.67', settings: [1, 1], instead: 'remove it: it has had no effect since' },
          ),
          masterNode: optional(object<NodeRequests>({ cpu: optional(CPU_REQUEST), memory: optional(MEMORY_REQUEST) }), {
            until: '1.67',
            settings: [1, 1],
            instead: 'use controlPlane',
          }),
        }),
      ),
      storageClass: optional(text()),
      gatewayAPIGateway: optional(GATEWAY, { since: '1.76' }),
      proxy: optional(
        object<ModulesProxy>({
          httpProxy: optional(PROXY_URL),
          httpsProxy: optional(PROXY_URL),
          noProxy: optional(list(text({ pattern: /^[a-z0-9./-]+$/, form: 'domains and networks in lower case' }))),
        }),
        { until: '1.67', settings: [1, 1], instead: 'use proxy of ClusterConfiguration' },
      ),
    }),
  ),
  applications: optional(
    object<ApplicationsSettings>({
      ingressClass: optional(INGRESS_CLASS, { platformDefault: 'nginx' }),
      publicDomainTemplate: optional(TWO_OR_THREE_HOLES),
      https: optional(HTTPS),
      update: optional(jsonObject(), { since: '1.78' }),
    }),
    { since: '1.77' },
  ),
});
