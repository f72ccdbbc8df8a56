import { flag, integer, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { PublishedIngress } from './control-plane-manager-publish';
import { PUBLISHED_INGRESS } from './control-plane-manager-publish';
import type { ModulesHttps } from './global';
import { HTTPS } from './global';
import { INGRESS_CLASS } from './patterns';
import type { ModuleToleration } from './placement';
import { NODE_SELECTOR, TOLERATIONS } from './placement';
import type { PasswordPolicy, StaticUsers2FA } from './user-authn-passwords';
import { PASSWORD_POLICY, STATIC_USERS_2FA } from './user-authn-passwords';

/** An address of the API that the kubeconfig generator offers. */
export interface KubeconfigGeneratorEntry {
  /** ID of the entry: lower-case letters, digits and `@ . : _ -`. */
  readonly id: string;
  /** URL of the API, for example `https://10.0.0.9:6443`. */
  readonly masterURI: string;
  /**
   * The name that users see.
   *
   * @default - the URL
   */
  readonly description?: string;
  /**
   * CA certificate of the API, PEM.
   *
   * @default - the cluster's CA
   */
  readonly masterCA?: string;
}

/** Whether and how the API server trusts Deckhouse's logins. */
export interface ControlPlaneConfigurator {
  /**
   * Whether the API server is configured to trust them.
   *
   * @default true
   */
  readonly enabled?: boolean;
  /**
   * The CA of the login page's certificate: `DoNotNeed`, a public one; `FromIngressSecret`, the CA in the Secret of the
   * Ingress; `Custom`, the CA in `dexCustomCA`.
   *
   * @default 'DoNotNeed'
   */
  readonly dexCAMode?: 'Custom' | 'DoNotNeed' | 'FromIngressSecret';
  /**
   * The CA certificate for `Custom`, PEM.
   *
   * @default - none
   */
  readonly dexCustomCA?: string;
}

/** The login rate of a single address. */
export interface LoginRate {
  /**
   * Requests per minute.
   *
   * @default 10
   */
  readonly requestsPerMinute?: number;
  /**
   * Requests at the same time.
   *
   * @default 10
   */
  readonly burst?: number;
}

/** A limit for the number of logins. */
export interface LoginRateLimit {
  /**
   * Whether logins are limited.
   *
   * @default false
   */
  readonly enabled?: boolean;
  /**
   * The limit per address.
   *
   * @default - 10 per minute
   */
  readonly perIP?: LoginRate;
}

/**
 * Settings of the module user-authn: authentication.
 *
 * @see https://deckhouse.io/modules/user-authn/configuration.html
 */
export interface UserAuthnSettings {
  /**
   * The API through an Ingress, for users with a generated kubeconfig. From 1.77 on, prefer
   * `apiserver.publishAPI.ingress` of control-plane-manager.
   *
   * @default - not published
   */
  readonly publishAPI?: PublishedIngress;
  /**
   * Additional addresses of the API that the kubeconfig generator offers.
   *
   * @default - none
   */
  readonly kubeconfigGenerator?: readonly KubeconfigGeneratorEntry[];
  /**
   * Whether and how the API server trusts Deckhouse's logins.
   *
   * @default - it does
   */
  readonly controlPlaneConfigurator?: ControlPlaneConfigurator;
  /**
   * Rules for the passwords of local users.
   *
   * Since 1.72.
   *
   * @default - none
   */
  readonly passwordPolicy?: PasswordPolicy;
  /**
   * A second factor for local users.
   *
   * Since 1.71.
   *
   * @default - none
   */
  readonly staticUsers2FA?: StaticUsers2FA;
  /**
   * A limit for the login rate. Since 1.77.
   *
   * @default - none
   */
  readonly rateLimit?: LoginRateLimit;
  /**
   * Lifetime of a login token: hours, minutes, seconds. Tokens are renewed automatically.
   *
   * @default '10m'
   */
  readonly idTokenTTL?: string;
  /**
   * Time after which users always have to log in again. Since 1.75.
   *
   * @default '4380h'
   */
  readonly refreshTokenAbsoluteLifetime?: string;
  /**
   * Ingress class of the login page.
   *
   * @default - the class of the module global
   */
  readonly ingressClass?: string;
  /**
   * Certificates of the login page.
   *
   * @default - as in the module global
   */
  readonly https?: ModulesHttps;
  /**
   * Run several replicas of the module's Pods.
   *
   * @default - as in the module global
   */
  readonly highAvailability?: boolean;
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
}

const TIME = text({ pattern: /^(?=\d)([0-9]+h)?([0-9]+m)?([0-9]+s)?$/, form: 'for example 1h30m or 45s' });

/** The schema of the module's settings. */
export const USER_AUTHN = object<UserAuthnSettings>({
  publishAPI: optional(PUBLISHED_INGRESS),
  kubeconfigGenerator: optional(
    list(
      object<KubeconfigGeneratorEntry>({
        id: required(text({ pattern: /^[@.:0-9a-z_-]+$/, form: 'lower-case letters, digits and @ . : _ -' })),
        masterURI: required(text()),
        description: optional(text()),
        masterCA: optional(text()),
      }),
    ),
  ),
  controlPlaneConfigurator: optional(
    object<ControlPlaneConfigurator>({
      enabled: optional(flag(), { platformDefault: 'true' }),
      dexCAMode: optional(oneOf(['Custom', 'DoNotNeed', 'FromIngressSecret']), { platformDefault: 'DoNotNeed' }),
      dexCustomCA: optional(text()),
    }),
  ),
  passwordPolicy: optional(PASSWORD_POLICY, { since: '1.72' }),
  staticUsers2FA: optional(STATIC_USERS_2FA, { since: '1.71' }),
  rateLimit: optional(
    object<LoginRateLimit>({
      enabled: optional(flag(), { platformDefault: 'false' }),
      perIP: optional(
        object<LoginRate>({
          requestsPerMinute: optional(integer({ min: 1 }), { platformDefault: '10' }),
          burst: optional(integer({ min: 1 }), { platformDefault: '10' }),
        }),
      ),
    }),
    { since: '1.77' },
  ),
  idTokenTTL: optional(TIME, { platformDefault: '10m' }),
  refreshTokenAbsoluteLifetime: optional(TIME, { since: '1.75', platformDefault: '4380h' }),
  ingressClass: optional(INGRESS_CLASS),
  https: optional(HTTPS),
  highAvailability: optional(flag()),
  nodeSelector: optional(NODE_SELECTOR),
  tolerations: optional(TOLERATIONS),
});
