import { SUBDOMAIN_PATTERN } from '../core/schema/patterns';
import { text } from '../core/schema/schema';
import type { RunbookCluster } from './cluster';
import type { RunbookHost } from './host';
import { HOST } from './host';
import type { Refusal } from './refusal';
import { unknownHost } from './steps/lost';

/** The name of an existing host, or a new host. */
export const HOST_OR_NAME = { type: 'either', options: [text(SUBDOMAIN_PATTERN), HOST] } as const;

/** Resolves names to hosts. Returns a refusal if a name is not in the cluster. */
export function resolveHosts(
  cluster: RunbookCluster,
  given: readonly (string | RunbookHost)[],
): readonly RunbookHost[] | Refusal {
  const found = given.map((host) => (typeof host === 'string' ? cluster.host(host) : host));
  const unknown = given[found.indexOf(undefined)];
  if (typeof unknown === 'string') return unknownHost(cluster, unknown);
  return found.flatMap((host) => host ?? []);
}
