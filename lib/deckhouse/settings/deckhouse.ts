import {
  exactlyOneOf,
  flag,
  integer,
  jsonObject,
  list,
  object,
  oneOf,
  optional,
  required,
  secret,
  text,
} from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import type { DisruptionWindow } from '../kinds/node-group-spec';
import { WINDOWS } from '../kinds/node-group-spec';
import type { DeckhouseRegistry } from './deckhouse-registry';
import { DECKHOUSE_REGISTRY } from './deckhouse-registry';
import type { ModuleToleration } from './placement';
import { NODE_SELECTOR, TOLERATIONS } from './placement';

/** User and password of a webhook. */
export interface UpdateWebhookUser {
  /** The user. */
  readonly username: string;
  /** The password. */
  readonly password: SecretValue | string;
}

/** How Deckhouse authenticates to a webhook: one of the two. */
export interface UpdateWebhookAuth {
  /**
   * User and password.
   *
   * @default - none
   */
  readonly basic?: UpdateWebhookUser;
  /**
   * A token.
   *
   * @default - none
   */
  readonly bearerToken?: SecretValue | string;
}

/** A notification before updates. */
export interface UpdateNotification {
  /**
   * URL to which updates are posted. While it does not answer, nothing is updated.
   *
   * @default - none
   */
  readonly webhook?: string;
  /**
   * Accept any certificate of the webhook.
   *
   * @default false
   */
  readonly tlsSkipVerify?: boolean;
  /**
   * Minimum time between the notification and the update, in hours and minutes, for example `8h`.
   *
   * @default - none
   */
  readonly minimalNotificationTime?: string;
  /**
   * Time between two attempts to reach the webhook, for example `30s`.
   *
   * Since 1.76.
   *
   * @default - the Deckhouse default
   */
  readonly retryMinTime?: string;
  /**
   * How Deckhouse authenticates to the webhook.
   *
   * @default - not at all
   */
  readonly auth?: UpdateWebhookAuth;
  /**
   * Which updates are announced: `Minor`, only minor releases; `All`, also patches.
   *
   * @default 'Minor'
   */
  readonly releaseType?: 'All' | 'Minor';
}

/** Alerts that block updates. */
export interface UpdateBlockOnAlerts {
  /**
   * Whether alerts block updates.
   *
   * @default false
   */
  readonly enabled?: boolean;
  /**
   * Severity up to which they do, from 0 (the most severe) to 9.
   *
   * @default 4
   */
  readonly severity?: number;
}

/** How Deckhouse updates itself. */
export interface DeckhouseUpdate {
  /**
   * `AutoPatch`: patches are installed automatically, minor releases after approval. `Auto`: everything automatically.
   * `Manual`: everything after approval.
   *
   * @default 'AutoPatch'
   */
  readonly mode?: 'AutoPatch' | 'Auto' | 'Manual';
  /**
   * `Manual`: releases that disrupt workloads need a separate approval. Outdated.
   *
   * @default 'Auto'
   */
  readonly disruptionApprovalMode?: 'Auto' | 'Manual';
  /**
   * When updates are installed, in UTC. A window cannot cross midnight. The mode `Manual` ignores the windows.
   *
   * @default - at any time
   */
  readonly windows?: readonly DisruptionWindow[];
  /**
   * A notification before updates.
   *
   * @default - none
   */
  readonly notification?: UpdateNotification;
  /**
   * Alerts that block updates. Since 1.77.
   *
   * @default - none
   */
  readonly blockOnAlerts?: UpdateBlockOnAlerts;
}

/** The edition that the cluster is licensed for. */
export interface DeckhouseLicense {
  /**
   * The edition.
   *
   * @default 'CE'
   */
  readonly edition?: string;
}

/**
 * Settings of the module deckhouse: Deckhouse itself.
 *
 * @see https://deckhouse.io/modules/deckhouse/configuration.html
 */
export interface DeckhouseModuleSettings {
  /**
   * The channel from which Deckhouse updates itself, the least stable first. `LTS`: since 1.73.
   *
   * @default - none: no updates
   */
  readonly releaseChannel?: 'Alpha' | 'Beta' | 'EarlyAccess' | 'Stable' | 'RockSolid' | 'LTS';
  /**
   * The set of modules that are enabled by default. It cannot be changed later.
   *
   * @default 'Default'
   */
  readonly bundle?: 'Default' | 'Minimal' | 'Managed';
  /**
   * Log level of Deckhouse. `Trace`: since 1.76.
   *
   * @default 'Info'
   */
  readonly logLevel?: 'Trace' | 'Debug' | 'Info' | 'Error';
  /**
   * How Deckhouse updates itself.
   *
   * @default - patches automatically, at any time
   */
  readonly update?: DeckhouseUpdate;
  /**
   * Where Deckhouse gets its images from. Since 1.72.
   *
   * @default - as in InitConfiguration
   */
  readonly registry?: DeckhouseRegistry;
  /**
   * Allow experimental modules. Since 1.72.
   *
   * @default false
   */
  readonly allowExperimentalModules?: boolean;
  /**
   * Names of individual experimental modules that are allowed. Since 1.77.
   *
   * @default - none
   */
  readonly allowedExperimentalModules?: readonly string[];
  /**
   * Enables the experimental module runtime. Since 1.78.
   *
   * @default - the Deckhouse default
   */
  readonly enableModuleV2?: boolean;
  /**
   * Host names that only Deckhouse may publish. Since 1.78. Its fields are not checked.
   *
   * @default - the Deckhouse default
   */
  readonly reservedPublicHosts?: Readonly<Record<string, unknown>>;
  /**
   * The edition that the cluster is licensed for.
   *
   * Since 1.72.
   *
   * @default - CE
   */
  readonly license?: DeckhouseLicense;
  /**
   * Run several replicas of Deckhouse's own Pods.
   *
   * @default - as in the module global
   */
  readonly highAvailability?: boolean;
  /**
   * Labels of the nodes for Deckhouse's own Pod.
   *
   * @default - chosen by Deckhouse
   */
  readonly nodeSelector?: Readonly<Record<string, string>>;
  /**
   * Taints that Deckhouse's own Pod tolerates.
   *
   * @default - chosen by Deckhouse
   */
  readonly tolerations?: readonly ModuleToleration[];
}

const HOURS = '[0-9]+h([0-9]+m)?|[0-9]+m';

/** The schema of the module's settings. */
export const DECKHOUSE_MODULE = object<DeckhouseModuleSettings>({
  releaseChannel: optional(
    oneOf(['Alpha', 'Beta', 'EarlyAccess', 'Stable', 'RockSolid', 'LTS'], { LTS: { since: '1.73' } }),
  ),
  bundle: optional(oneOf(['Default', 'Minimal', 'Managed']), { platformDefault: 'Default', change: 'refused' }),
  // Trace and retryMinTime were seen in the schemas of 1.76; the releases that introduced them are not known.
  logLevel: optional(oneOf(['Trace', 'Debug', 'Info', 'Error'], { Trace: { since: '1.76' } }), {
    platformDefault: 'Info',
  }),
  update: optional(
    object<DeckhouseUpdate>({
      mode: optional(oneOf(['AutoPatch', 'Auto', 'Manual']), { platformDefault: 'AutoPatch' }),
      disruptionApprovalMode: optional(oneOf(['Auto', 'Manual']), { platformDefault: 'Auto' }),
      windows: optional(WINDOWS),
      notification: optional(
        object<UpdateNotification>({
          webhook: optional(text({ pattern: /^https?:\/\/[^\s/$.?#].\S*$/, form: 'a URL with http:// or https://' })),
          tlsSkipVerify: optional(flag(), { platformDefault: 'false' }),
          minimalNotificationTime: optional(
            text({ pattern: new RegExp(`^(${HOURS})$`), form: 'hours and minutes, for example 1h30m' }),
          ),
          retryMinTime: optional(
            text({
              pattern: new RegExp(`^(${HOURS}|[0-9]+s)$`),
              form: 'hours and minutes, or seconds, for example 30s',
            }),
            { since: '1.76' },
          ),
          auth: optional(
            object<UpdateWebhookAuth>(
              {
                basic: optional(
                  object<UpdateWebhookUser>({ username: required(text()), password: required(secret()) }),
                ),
                bearerToken: optional(secret()),
              },
              [exactlyOneOf('basic', 'bearerToken')],
            ),
          ),
          releaseType: optional(oneOf(['All', 'Minor']), { platformDefault: 'Minor' }),
        }),
      ),
      blockOnAlerts: optional(
        object<UpdateBlockOnAlerts>({
          enabled: optional(flag(), { platformDefault: 'false' }),
          severity: optional(integer({ min: 0, max: 9 }), { platformDefault: '4' }),
        }),
        { since: '1.77' },
      ),
    }),
  ),
  registry: optional(DECKHOUSE_REGISTRY, { since: '1.72', instead: 'use InitConfiguration: `init` of Deckhouse' }),
  allowExperimentalModules: optional(flag(), { since: '1.72', platformDefault: 'false' }),
  enableModuleV2: optional(flag(), { since: '1.78' }),
  reservedPublicHosts: optional(jsonObject(), { since: '1.78' }),
  allowedExperimentalModules: optional(list(text({ minLength: 1 })), { since: '1.77' }),
  license: optional(object<DeckhouseLicense>({ edition: optional(text(), { platformDefault: 'CE' }) }), {
    since: '1.72',
  }),
  highAvailability: optional(flag()),
  nodeSelector: optional(NODE_SELECTOR),
  tolerations: optional(TOLERATIONS),
});
