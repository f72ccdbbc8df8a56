import type { RecordedField } from '../../changes/lock/cluster-record';
import { storedSecretSource } from '../../changes/lock/stored-values';
import { stringAt } from '../../core/schema/fields-at';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { SecretValue } from '../../core/secrets/secret-value';
import type { DhctlDocument } from '../dhctl/dhctl-document';

/** The fields of a ClusterConfiguration that are secrets, because a URL may contain a password. */
export const PROXY_URLS = ['proxy.httpProxy', 'proxy.httpsProxy'] as const;

/** The proxy URLs of a ClusterConfiguration without their passwords. Of a URL that is not in the program, only its source is known. */
export function proxyFields(cluster: DhctlDocument): Readonly<Record<string, RecordedField>> {
  const document = cluster._written().render(literalText);
  return Object.fromEntries(
    PROXY_URLS.flatMap((property) => {
      const url = stringAt(document, ...property.split('.'));
      if (url === undefined) return [];
      const value = hasPlaceholder(url) ? storedSecretSource(url) : withoutPassword(url);
      return [[`${cluster.kind} ${property}`, { value, change: 'unknown' }]];
    }),
  );
}

function literalText(secret: SecretValue): string {
  try {
    return secret.source === 'plain-text' ? secret._resolve() : secret.placeholder;
  } catch {
    // The synth reports an invalid URL.
    return secret.placeholder;
  }
}

/** A user name without a password may be a token, so it is removed as well. */
function withoutPassword(url: string): string {
  const start = url.indexOf('//') + 2;
  const end = url.lastIndexOf('@');
  if (end < 0) return url;
  const colon = url.indexOf(':', start);
  const user = colon >= 0 && colon < end ? `${url.slice(start, colon)}@` : '';
  return `${url.slice(0, start)}${user}${url.slice(end + 1)}`;
}
