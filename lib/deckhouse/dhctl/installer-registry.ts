import { fieldsAt, stringAt } from '../../core/schema/fields-at';
import { SecretValue } from '../../core/secrets/secret-value';
import { decodeBase64 } from '../nodes/private-key';
import type { DeckhouseRegistry } from '../settings/deckhouse-registry';
import type { DhctlConfiguration } from './dhctl-configuration';
import type { WrittenDocument } from './written-document';
import { documentWithSecrets } from './written-document';

const PUBLIC_REPOSITORY = 'registry.deckhouse.io/deckhouse/ce';
const PUBLIC_HOSTS = ['registry.deckhouse.io', 'registry.deckhouse.ru'];

/** The registry that Deckhouse is installed from. It has the installer image, too. */
export class InstallerRegistry {
  /** The address of the images. Its path ends with the edition. */
  public readonly repository: string;
  /** Whether it is the address that a program gets if it names none. */
  public readonly isDefault: boolean;
  /** Whether it is the vendor's registry, which has every patch release. */
  public readonly isPublic: boolean;
  /** The host of the registry, with its port. */
  public readonly host: string;
  /** The user in one line and the password in the next; undefined if the program has no credentials. */
  public readonly login: SecretValue | string | undefined;

  /** @param settings The registry in the settings of the module `deckhouse`, which replaces InitConfiguration. */
  public constructor({ init }: DhctlConfiguration, settings: DeckhouseRegistry | undefined) {
    const source = settings?.direct ?? settings?.unmanaged ?? settings?.proxy;
    const document: WrittenDocument =
      source === undefined && init !== undefined ? init._written() : documentWithSecrets({ deckhouse: source });
    const fieldsWith = (text: (secret: SecretValue) => string): unknown => document.render(text).deckhouse;
    const shown = fieldsWith(({ placeholder }) => placeholder);
    this.repository = (stringAt(shown, 'imagesRepo') ?? PUBLIC_REPOSITORY).replace(/\/$/, '');
    this.isDefault = this.repository === PUBLIC_REPOSITORY;
    this.host = this.repository.split('/')[0]!;
    this.isPublic = PUBLIC_HOSTS.includes(this.host);
    if (['license', 'password', 'registryDockerCfg'].every((name) => stringAt(shown, name) === undefined)) return;
    const { secrets } = document;
    const render = (values: readonly string[]): string =>
      renderLogin(
        fieldsWith((secret) => values[secrets.indexOf(secret)] ?? ''),
        this.host,
      );
    this.login = secrets.length === 0 ? render([]) : SecretValue.combine(secrets, render);
  }
}

/** Empty if the credentials have no login for the host, as those for the public registry. */
function renderLogin(fields: unknown, host: string): string {
  const license = stringAt(fields, 'license');
  if (license !== undefined) return `license-token\n${license.trim()}\n`;
  const entry = dockerConfigEntry(stringAt(fields, 'registryDockerCfg'), host) ?? fields;
  const [user, password] = [stringAt(entry, 'username'), stringAt(entry, 'password')];
  if (user !== undefined && password !== undefined) return `${user}\n${password.trimEnd()}\n`;
  const pair = decodeBase64(stringAt(entry, 'auth') ?? '') ?? '';
  return pair.includes(':') ? `${pair.trimEnd().replace(':', '\n')}\n` : '';
}

function dockerConfigEntry(encoded: string | undefined, host: string): unknown {
  try {
    return fieldsAt(JSON.parse(decodeBase64(encoded?.trim() ?? '') ?? ''), 'auths', host);
  } catch {
    // InitConfiguration reports invalid credentials.
    return undefined;
  }
}
