import type { ClusterSecrets } from './cluster-secrets';
import { AUTHORITIES, BOOTSTRAP_TOKEN, encryptionKeyFile, SERVICE_ACCOUNT, variableOf } from './files';

/** Digests in locks depend on this string. */
const STANDARD_SOURCE = 'file:secrets';

/**
 * Returns a function that rewrites the placeholders of a cluster's keys in JSON, as if the keys came from one standard
 * folder. A digest of the result is the same on a laptop and in CI.
 *
 * @param keyNumbers The numbers of the encryption keys in use.
 */
export function withStandardSource(
  { source }: ClusterSecrets,
  keyNumbers: readonly number[],
): (json: string) => string {
  if (source === STANDARD_SOURCE) return (json) => json;
  const files = [
    ...Object.values(AUTHORITIES).flatMap(({ certificate, key }) => [certificate, key]),
    ...Object.values(SERVICE_ACCOUNT),
    BOOTSTRAP_TOKEN,
    ...keyNumbers.map(encryptionKeyFile),
  ];
  const standard = new Map(
    files.map((file) => {
      const given = source.startsWith('env:') ? variableOf(source, file) : `${source}/${file}`;
      return [JSON.stringify(given).slice(1, -1), `${STANDARD_SOURCE}/${file}`];
    }),
  );
  const sources = [...standard.keys()].map((given) => given.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const pattern = new RegExp(`(?:${sources.join('|')})(?=[+|>])`, 'g');
  return (json) => json.replace(pattern, (given) => standard.get(given)!);
}
