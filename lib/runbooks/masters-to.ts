import { SUBDOMAIN_PATTERN } from '../core/schema/patterns';
import { text } from '../core/schema/schema';
import type { RunbookCluster } from './cluster';
import type { RunbookHost } from './host';
import { HOST } from './host';
import type { Refusal } from './refusal';
import { unknownHost } from './steps/lost';

/** A host by its name, or a new one. */
export const HOST_OR_NAME = { type: 'either', options: [text(SUBDOMAIN_PATTERN), HOST] } as const;

/** The hosts that are meant, or a refusal where the cluster does not know a name. */
export function hostsOf(
  cluster: RunbookCluster,
  given: readonly (string | RunbookHost)[],
): readonly RunbookHost[] | Refusal {
  const found = given.map((host) => (typeof host === 'string' ? cluster.host(host) : host));
  const unknown = given[found.indexOf(undefined)];
  if (typeof unknown === 'string') return unknownHost(cluster, unknown);
  return found.flatMap((host) => host ?? []);
}
