import { isPlain } from '../../../core/schema/check-schema';
import type { FieldsOf } from '../../../core/schema/schema';
import { object, oneOf, optional, required, secret, text } from '../../../core/schema/schema';
import type { SecretValue } from '../../../core/secrets/secret-value';
import { decodeBase64 } from '../../nodes/private-key';
import type { KindTable } from '../kind';

/** How dhctl and the first master reach the registry with Deckhouse's images. */
export interface InitDeckhouse {
  /**
   * Address of the images: a host, an optional port, and a path. No scheme, no tag.
   *
   * @default 'registry.deckhouse.io/deckhouse/ce'
   */
  readonly imagesRepo?: string;
  /**
   * Credentials of the registry: Docker's config.json, encoded in base64. It must contain the registry's host.
   *
   * @default - none. Before 1.75, only registry.deckhouse.io works without it
   */
  readonly registryDockerCfg?: SecretValue | string;
  /**
   * CA certificate of the registry, PEM. Cannot be combined with the scheme HTTP.
   *
   * @default - those of the system
   */
  readonly registryCA?: string;
  /**
   * The protocol of the registry.
   *
   * @default 'HTTPS'
   */
  readonly registryScheme?: 'HTTP' | 'HTTPS';
  /**
   * A branch of Deckhouse, for its developers.
   *
   * @default - none
   */
  readonly devBranch?: string;
  /**
   * The release channel.
   *
   * Until 1.67. Later it is a setting of the module deckhouse.
   *
   * @default - none
   */
  readonly releaseChannel?: 'Alpha' | 'Beta' | 'EarlyAccess' | 'Stable' | 'RockSolid';
  /**
   * The bundle of modules that are enabled.
   *
   * Until 1.67. Later it is a setting of the module deckhouse.
   *
   * @default 'Default'
   */
  readonly bundle?: 'Minimal' | 'Managed' | 'Default';
  /**
   * Log level of Deckhouse.
   *
   * Until 1.67. Later it is a setting of the module deckhouse.
   *
   * @default 'Info'
   */
  readonly logLevel?: 'Debug' | 'Info' | 'Error';
}

/**
 * The fields of an InitConfiguration.
 *
 * @see https://deckhouse.io/products/kubernetes-platform/documentation/v1/installing/configuration.html#initconfiguration
 */
export interface InitConfigurationFields {
  /** How to download Deckhouse. */
  readonly deckhouse: InitDeckhouse;
}

const OF_MODULE = { until: '1.67', instead: 'use the settings of the module deckhouse, in a ModuleConfig' };

export const INIT_CONFIGURATION_FIELDS: FieldsOf<InitConfigurationFields> = {
  deckhouse: required(
    object<InitDeckhouse>({
      imagesRepo: optional(
        text({
          pattern: /^[0-9a-zA-Z.-]+(:[0-9]{1,5})?(\/[0-9a-zA-Z._/-]+)?$/,
          form: 'a host, perhaps a port, and a path; no scheme, no tag',
          minLength: 1,
        }),
        { platformDefault: 'registry.deckhouse.io/deckhouse/ce' },
      ),
      registryDockerCfg: optional(
        secret((value, { imagesRepo }) => dockerConfigProblem(value, registryHost(imagesRepo))),
      ),
      registryCA: optional(text()),
      registryScheme: optional(oneOf(['HTTP', 'HTTPS']), { platformDefault: 'HTTPS' }),
      devBranch: optional(text()),
      releaseChannel: optional(oneOf(['Alpha', 'Beta', 'EarlyAccess', 'Stable', 'RockSolid']), OF_MODULE),
      bundle: optional(oneOf(['Minimal', 'Managed', 'Default']), { ...OF_MODULE, platformDefault: 'Default' }),
      logLevel: optional(oneOf(['Debug', 'Info', 'Error']), { ...OF_MODULE, platformDefault: 'Info' }),
    }),
  ),
};

export const INIT_CONFIGURATION: KindTable = {
  kind: 'InitConfiguration',
  change: 'new clusters only',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: INIT_CONFIGURATION_FIELDS,
};

/** The host of the vendor's registry. */
export const PUBLIC_REGISTRY = 'registry.deckhouse.io';

/** The host of an image address, with the port if there is one. */
export function registryHost(imagesRepo: unknown): string {
  return typeof imagesRepo === 'string' && imagesRepo !== '' ? (imagesRepo.split('/')[0] ?? '') : PUBLIC_REGISTRY;
}

/**
 * Validates registry credentials: Docker's config.json in base64, with an entry for the host. Returns the required
 * format, or undefined if they are valid.
 *
 * @param value The credentials.
 * @param host The registry host.
 */
function dockerConfigProblem(value: string, host: string): string | undefined {
  const form = "Docker's config.json, encoded in base64";
  const decoded = decodeBase64(value.trim());
  if (decoded === undefined) return form;
  let config: unknown;
  try {
    config = JSON.parse(decoded);
  } catch {
    return form;
  }
  const auths = isPlain(config) ? config.auths : undefined;
  if (!isPlain(auths)) return `${form}, with auths in it`;
  return Object.hasOwn(auths, host) ? undefined : `${form}, with the host ${host} of imagesRepo among its auths`;
}
