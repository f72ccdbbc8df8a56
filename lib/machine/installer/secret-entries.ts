import { digestOf } from '../../core/digest';
import type { ButaneConfig } from '../butane/config';
import { entriesOf } from '../config/config-entries';

/**
 * Comments that name the entries with secrets, each with a digest of its real contents. `kvorum apply` reads them to
 * notice a new value. They are only in the installer, which has the secrets themselves.
 *
 * @param shown The same config with placeholders.
 */
export function renderSecretEntries(config: ButaneConfig, shown: ButaneConfig): readonly string[] {
  const placeholders = new Map(entriesOf(shown));
  return entriesOf(config).flatMap(([name, entry]) => {
    const secrets = listDifferences(entry, placeholders.get(name));
    return secrets.length === 0 ? [] : `# kvorum-secret ${digestOf(JSON.stringify(secrets), 32)} ${encodeURI(name)}`;
  });
}

/** The digests of `renderSecretEntries` in an installer, by entry. */
export function parseSecretEntries(installer: string): ReadonlyMap<string, string> {
  const lines = [...installer.matchAll(/^# kvorum-secret ([0-9a-f]{32}) (\S+)$/gm)];
  return new Map(lines.map(([, digest, name]) => [decodeURI(name!), digest!]));
}

function listDifferences(value: unknown, shown: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return value === shown ? [] : [value];
  const others = new Map<string, unknown>(Object.entries(shown ?? {}));
  return Object.entries(value).flatMap(([key, inner]) => listDifferences(inner, others.get(key)));
}
