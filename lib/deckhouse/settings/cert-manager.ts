import { flag, integer, list, object, optional, secret, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import type { RequestedResources } from './patterns';
import { REQUESTED_RESOURCES } from './patterns';
import type { ModuleToleration } from './placement';
import { NODE_SELECTOR, TOLERATIONS } from './placement';

/** DNS servers that check whether a record for a certificate exists. */
export interface RecursiveNameservers {
  /**
   * Addresses with a port, for example `8.8.8.8:53`, or URLs of DNS over https.
   *
   * @default - none
   */
  readonly nameservers?: readonly string[];
  /**
   * Use no other DNS servers. Requires at least one server.
   *
   * @default false
   */
  readonly useOnlyRecursive?: boolean;
}

/** Requests and limits of the Pods that solve ACME challenges. */
export interface SolverResources {
  /**
   * Requests.
   *
   * @default - 10m of CPU, 32Mi of memory
   */
  readonly requests?: RequestedResources;
  /**
   * Limits.
   *
   * @default - 50m of CPU, 64Mi of memory
   */
  readonly limits?: RequestedResources;
}

/** Options of one of Deckhouse's issuers. */
export interface LetsencryptIssuer {
  /**
   * Requests and limits of the Pods that solve ACME challenges.
   *
   * @default - the Deckhouse default
   */
  readonly resources?: SolverResources;
}

/**
 * Settings of the module cert-manager: certificates for Ingresses.
 *
 * @see https://deckhouse.io/modules/cert-manager/configuration.html
 */
export interface CertManagerSettings {
  /**
   * E-mail address to which Let's Encrypt writes about expiring certificates.
   *
   * @default - none
   */
  readonly email?: string;
  /**
   * Remove the issuers `letsencrypt` and `letsencrypt-staging`.
   *
   * @default - they exist
   */
  readonly disableLetsencrypt?: boolean;
  /**
   * The issuer `letsencrypt`.
   *
   * Since 1.75.
   *
   * @default - the Deckhouse default
   */
  readonly letsencrypt?: LetsencryptIssuer;
  /**
   * The issuer `letsencrypt-staging`.
   *
   * Since 1.75.
   *
   * @default - the Deckhouse default
   */
  readonly letsencryptStaging?: LetsencryptIssuer;
  /**
   * Ingress class for HTTP-01 challenges of Let's Encrypt. Since 1.76.
   *
   * @default - the class of the module global
   */
  readonly ingressClassHttp01?: string;
  /**
   * DNS servers that check whether a record exists. Since 1.72.
   *
   * @default - those of the system
   */
  readonly recursiveSettings?: RecursiveNameservers;
  /**
   * Maximum number of challenges at the same time.
   *
   * @default - the Deckhouse default
   */
  readonly maxConcurrentChallenges?: number;
  /**
   * Delete the Secret of a certificate together with the certificate.
   *
   * @default false
   */
  readonly cleanupOrphanSecrets?: boolean;
  /**
   * Add CA certificates to webhooks, API services and CRDs.
   *
   * @default false
   */
  readonly enableCAInjector?: boolean;
  /**
   * Certificates for the ListenerSets of the Gateway API.
   *
   * Since 1.76.
   *
   * @default false
   */
  readonly enableListenerSet?: boolean;
  /**
   * API token of Cloudflare, for the issuer `cloudflare`.
   *
   * @default - none
   */
  readonly cloudflareAPIToken?: SecretValue | string;
  /**
   * Global API key of Cloudflare. Requires `cloudflareEmail`.
   *
   * @default - none
   */
  readonly cloudflareGlobalAPIKey?: SecretValue | string;
  /**
   * E-mail address of the Cloudflare account.
   *
   * @default - none
   */
  readonly cloudflareEmail?: string;
  /**
   * ID of the AWS access key, for the issuer `route53`.
   *
   * @default - none
   */
  readonly route53AccessKeyID?: string;
  /**
   * The secret AWS access key.
   *
   * @default - none
   */
  readonly route53SecretAccessKey?: SecretValue | string;
  /**
   * Access token of DigitalOcean, for the issuer `digitalocean`.
   *
   * @default - none
   */
  readonly digitalOceanCredentials?: SecretValue | string;
  /**
   * Key of a service account of Google Cloud, encoded in base64, for the issuer `clouddns`.
   *
   * @default - none
   */
  readonly cloudDNSServiceAccount?: SecretValue | string;
  /**
   * Labels of the nodes for the module's Pods.
   *
   * @default - chosen by Deckhouse
   */
  readonly nodeSelector?: Readonly<Record<string, string>>;
  /**
   * Taints that the module's Pods tolerate.
   *
   * @default - chosen by Deckhouse
   */
  readonly tolerations?: readonly ModuleToleration[];
  /**
   * Whether the module's components run in several replicas. Since 1.77.3.
   *
   * @default - as in the global settings
   */
  readonly highAvailability?: boolean;
}

const ISSUER = object<LetsencryptIssuer>({
  resources: optional(
    object<SolverResources>({ requests: optional(REQUESTED_RESOURCES), limits: optional(REQUESTED_RESOURCES) }),
  ),
});
const EMAIL = text({ pattern: /^[^\s@]+@[^\s@]+$/, form: 'an e-mail address' });
const NAMESERVER = text({
  pattern: /^(?:\d{1,3}(?:\.\d{1,3}){3}:\d{1,5}|https?:\/\/\S+)$/,
  form: 'an IPv4 address with a port, for example 8.8.8.8:53, or a URL',
});

/** The schema of the module's settings. */
export const CERT_MANAGER = object<CertManagerSettings>({
  email: optional(EMAIL),
  disableLetsencrypt: optional(flag()),
  letsencrypt: optional(ISSUER, { since: '1.75' }),
  letsencryptStaging: optional(ISSUER, { since: '1.75' }),
  // These two were seen in the schemas of 1.76; the releases that introduced them are not known.
  ingressClassHttp01: optional(text(), { since: '1.76' }),
  enableListenerSet: optional(flag(), { since: '1.76', platformDefault: 'false' }),
  recursiveSettings: optional(
    object<RecursiveNameservers>({
      nameservers: optional(list(NAMESERVER)),
      useOnlyRecursive: optional(flag(), { platformDefault: 'false' }),
    }),
    { since: '1.72' },
  ),
  maxConcurrentChallenges: optional(integer({ min: 0 })),
  cleanupOrphanSecrets: optional(flag(), { platformDefault: 'false' }),
  enableCAInjector: optional(flag(), { platformDefault: 'false' }),
  cloudflareAPIToken: optional(secret()),
  cloudflareGlobalAPIKey: optional(secret()),
  cloudflareEmail: optional(EMAIL),
  route53AccessKeyID: optional(text()),
  route53SecretAccessKey: optional(secret()),
  digitalOceanCredentials: optional(secret()),
  cloudDNSServiceAccount: optional(secret()),
  nodeSelector: optional(NODE_SELECTOR),
  tolerations: optional(TOLERATIONS),
  highAvailability: optional(flag(), { since: '1.77' }),
});
