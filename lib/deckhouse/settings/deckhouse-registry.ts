import { atMostOneOf, object, oneOf, optional, secret, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';

/** A registry with Deckhouse's images. */
export interface DeckhouseRegistrySource {
  /**
   * Address of the images: a host, an optional port, and a path. No scheme, no tag.
   *
   * @default 'registry.deckhouse.io/deckhouse/ce'
   */
  readonly imagesRepo?: string;
  /**
   * The license key, for the public registry of paid editions. Cannot be combined with a user.
   *
   * @default - none
   */
  readonly license?: SecretValue | string;
  /**
   * The user. Requires `password`.
   *
   * @default - none
   */
  readonly username?: string;
  /**
   * The password of the user.
   *
   * @default - none
   */
  readonly password?: SecretValue | string;
  /**
   * The protocol of the registry.
   *
   * @default 'HTTPS'
   */
  readonly scheme?: 'HTTP' | 'HTTPS';
  /**
   * CA certificate of the registry, PEM.
   *
   * @default - those of the system
   */
  readonly ca?: string;
  /**
   * What is checked before a change: `Default`, all critical images; `Relax`, only Deckhouse's own image. Since 1.73.
   *
   * @default 'Default'
   */
  readonly checkMode?: 'Default' | 'Relax';
}

/** A registry whose images are cached on the masters. */
export interface DeckhouseRegistryProxy extends DeckhouseRegistrySource {
  /**
   * How long images are kept: hours, minutes and seconds, at least 5 minutes.
   *
   * @default - 168h
   */
  readonly ttl?: string;
}

/**
 * Where Deckhouse gets its images from. It replaces InitConfiguration.
 *
 * @see https://deckhouse.io/modules/deckhouse/configuration.html#parameters-registry
 */
export interface DeckhouseRegistry {
  /**
   * `Unmanaged`: nodes use the registry directly. `Direct`: nodes use an address in the cluster that forwards to it.
   * `Proxy` and `Local`, new in 1.75 and removed in 1.78: the masters store images; only in static clusters.
   *
   * @default 'Unmanaged'
   */
  readonly mode?: 'Unmanaged' | 'Direct' | 'Proxy' | 'Local';
  /**
   * The registry for `Direct`.
   *
   * @default - none
   */
  readonly direct?: DeckhouseRegistrySource;
  /**
   * The registry for `Unmanaged`. Since 1.73.
   *
   * @default - the registry of the installation
   */
  readonly unmanaged?: DeckhouseRegistrySource;
  /**
   * The registry for `Proxy`.
   *
   * Since 1.75.
   *
   * @default - none
   */
  readonly proxy?: DeckhouseRegistryProxy;
}

const SOURCE = {
  imagesRepo: optional(
    text({
      pattern: /^[0-9a-zA-Z.-]+(:[0-9]{1,5})?(\/[0-9a-zA-Z._-]+)*$/,
      form: 'a host, perhaps a port, and a path; no scheme, no tag',
      minLength: 1,
    }),
    { platformDefault: 'registry.deckhouse.io/deckhouse/ce' },
  ),
  license: optional(secret()),
  username: optional(text()),
  password: optional(secret()),
  scheme: optional(oneOf(['HTTP', 'HTTPS']), { platformDefault: 'HTTPS' }),
  ca: optional(text()),
  checkMode: optional(oneOf(['Default', 'Relax']), { since: '1.73', platformDefault: 'Default' }),
};
const ON_MASTERS = {
  since: '1.75',
  until: '1.78',
  instead: 'Proxy and Local exist from 1.75 to 1.77: move to the module registry before you update to 1.78',
};
const ONE_LOGIN = [atMostOneOf('license', 'username'), atMostOneOf('license', 'password')];

/** The schema of the registry settings. */
export const DECKHOUSE_REGISTRY = object<DeckhouseRegistry>(
  {
    mode: optional(oneOf(['Unmanaged', 'Direct', 'Proxy', 'Local'], { Proxy: ON_MASTERS, Local: ON_MASTERS }), {
      platformDefault: 'Unmanaged',
    }),
    direct: optional(object<DeckhouseRegistrySource>(SOURCE, ONE_LOGIN)),
    unmanaged: optional(object<DeckhouseRegistrySource>(SOURCE, ONE_LOGIN), { since: '1.73' }),
    proxy: optional(
      object<DeckhouseRegistryProxy>(
        {
          ...SOURCE,
          ttl: optional(text({ pattern: /^(?=\d)(\d+h)?(\d+m)?(\d+s)?$/, form: 'for example 168h or 1h30m' })),
        },
        ONE_LOGIN,
      ),
      { since: '1.75' },
    ),
  },
  [atMostOneOf('direct', 'unmanaged', 'proxy')],
);
