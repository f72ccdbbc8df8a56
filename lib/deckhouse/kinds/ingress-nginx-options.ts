import { KUBERNETES_SUBDOMAIN_PATTERN, LABEL_PATTERN } from '../../core/schema/patterns';
import type { Schema } from '../../core/schema/schema';
import { flag, integer, list, object, oneOf, optional, required, secret, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';

/** Options of HSTS: browsers remember to reach a site only through https. */
export interface IngressHsts {
  /**
   * Duration in seconds, as a string.
   *
   * @default '31536000', a year
   */
  readonly maxAge?: string;
  /**
   * Ask browser vendors to preload the site.
   *
   * @default false
   */
  readonly preload?: boolean;
  /**
   * Include all subdomains.
   *
   * @default false
   */
  readonly includeSubDomains?: boolean;
}

/** A mirror of MaxMind's databases. */
export interface MaxmindMirror {
  /** URL of the mirror. */
  readonly url: string;
  /**
   * CA certificate of the mirror, PEM.
   *
   * @default - those of the system
   */
  readonly ca?: string;
  /**
   * Accept any certificate.
   *
   * @default false
   */
  readonly insecureSkipVerify?: boolean;
}

/** GeoIP databases, which map addresses to countries and cities. */
export interface IngressGeoIP2 {
  /**
   * License key of MaxMind.
   *
   * @default - none
   */
  readonly maxmindLicenseKey?: SecretValue | string;
  /**
   * Account ID at MaxMind. Since 1.76.
   *
   * @default - none
   */
  readonly maxmindAccountID?: number;
  /**
   * A mirror from which to download the databases. Since 1.76.
   *
   * @default - MaxMind itself
   */
  readonly maxmindMirror?: MaxmindMirror;
  /**
   * The databases.
   *
   * @default - GeoLite2-City and GeoLite2-ASN
   */
  readonly maxmindEditionIDs?: readonly string[];
}

/** Limits within which the vertical autoscaler sets a request. */
export interface IngressRequestBounds {
  /**
   * Highest request.
   *
   * @default - 50m of CPU, 200Mi of memory
   */
  readonly max?: string;
  /**
   * Lowest request.
   *
   * @default - 10m of CPU, 50Mi of memory
   */
  readonly min?: string;
}

/** Options of the vertical autoscaler. */
export interface IngressVpa {
  /**
   * When requests change: `Initial`, when a Pod is created; `Auto`, also by restarting it.
   *
   * @default 'Initial'
   */
  readonly mode?: 'Initial' | 'Auto';
  /**
   * Limits for CPU.
   *
   * @default - 10m to 50m
   */
  readonly cpu?: IngressRequestBounds;
  /**
   * Limits for memory.
   *
   * @default - 50Mi to 200Mi
   */
  readonly memory?: IngressRequestBounds;
}

/** Fixed requests. */
export interface IngressStaticRequests {
  /**
   * CPU.
   *
   * @default '350m'
   */
  readonly cpu?: string;
  /**
   * Memory.
   *
   * @default '500Mi'
   */
  readonly memory?: string;
}

/** Requests of the controller's Pods. */
export interface IngressResourcesRequests {
  /** Who sets the requests: the vertical autoscaler, or `static`. */
  readonly mode: 'VPA' | 'Static';
  /**
   * Options of `VPA`.
   *
   * @default - Deckhouse's bounds
   */
  readonly vpa?: IngressVpa;
  /**
   * Options of `Static`.
   *
   * @default - 350m of CPU, 500Mi of memory
   */
  readonly static?: IngressStaticRequests;
}

/** A Service that answers in place of a failed application. */
export interface IngressCustomErrors {
  /** Name of the Service. */
  readonly serviceName: string;
  /** Namespace of the Service. */
  readonly namespace: string;
  /** The status codes for which it answers, as strings, for example `503`. */
  readonly codes: readonly string[];
}

/** A Secret with a certificate. */
export interface IngressCertificateReference {
  /**
   * Name of the Secret.
   *
   * @default - none
   */
  readonly name?: string;
  /**
   * Namespace of the Secret.
   *
   * @default 'd8-ingress-nginx'
   */
  readonly namespace?: string;
}

/** The certificate for Ingresses without one. */
export interface IngressDefaultCertificate {
  /**
   * The Secret with the certificate.
   *
   * @default - none
   */
  readonly secretRef?: IngressCertificateReference;
}

const EDITIONS = [
  'GeoIP2-Anonymous-IP',
  'GeoIP2-Country',
  'GeoIP2-City',
  'GeoIP2-Connection-Type',
  'GeoIP2-Domain',
  'GeoIP2-ISP',
  'GeoIP2-ASN',
  'GeoLite2-ASN',
  'GeoLite2-Country',
  'GeoLite2-City',
];
const bounds = (min: string, max: string): Schema<IngressRequestBounds> =>
  object<IngressRequestBounds>({
    max: optional(text(), { platformDefault: max }),
    min: optional(text(), { platformDefault: min }),
  });

/** The schema of the HSTS options. */
export const HSTS = object<IngressHsts>({
  maxAge: optional(text({ pattern: /^[1-9][0-9]*$/, form: 'a number of seconds, as a string' }), {
    platformDefault: '31536000',
  }),
  preload: optional(flag(), { platformDefault: 'false' }),
  includeSubDomains: optional(flag(), { platformDefault: 'false' }),
});

/** The schema of the GeoIP options. */
export const GEO_IP2 = object<IngressGeoIP2>({
  maxmindLicenseKey: optional(secret()),
  // These two were seen in the schemas of 1.76; the release that introduced them is not known.
  maxmindAccountID: optional(integer({ min: 1 }), { since: '1.76' }),
  maxmindMirror: optional(
    object<MaxmindMirror>({
      url: required(text({ pattern: /^https?:\/\/.+$/, form: 'a URL with http:// or https://' })),
      ca: optional(text()),
      insecureSkipVerify: optional(flag()),
    }),
    { since: '1.76' },
  ),
  maxmindEditionIDs: optional(list(oneOf<string>(EDITIONS))),
});

/** The schema of the resource requests. */
export const RESOURCES_REQUESTS = object<IngressResourcesRequests>({
  mode: required(oneOf(['VPA', 'Static'])),
  vpa: optional(
    object<IngressVpa>({
      mode: optional(oneOf(['Initial', 'Auto']), { platformDefault: 'Initial' }),
      cpu: optional(bounds('10m', '50m')),
      memory: optional(bounds('50Mi', '200Mi')),
    }),
  ),
  static: optional(
    object<IngressStaticRequests>({
      cpu: optional(text(), { platformDefault: '350m' }),
      memory: optional(text(), { platformDefault: '500Mi' }),
    }),
  ),
});

/** The schema of the custom error options. */
export const CUSTOM_ERRORS = object<IngressCustomErrors>({
  serviceName: required(text({ minLength: 1 })),
  namespace: required(text(LABEL_PATTERN)),
  codes: required(list(text({ pattern: /^[1-5][0-9][0-9]$/, form: 'a code from 100 to 599, as a string' }))),
});

/** The schema of the default certificate. */
export const DEFAULT_CERTIFICATE = object<IngressDefaultCertificate>({
  secretRef: optional(
    object<IngressCertificateReference>({
      name: optional(text(KUBERNETES_SUBDOMAIN_PATTERN)),
      namespace: optional(text(LABEL_PATTERN), { platformDefault: 'd8-ingress-nginx' }),
    }),
  ),
});
