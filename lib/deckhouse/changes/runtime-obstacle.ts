import { storedRuntimeObstacle } from '../../changes/lock/stored-values';
import { isPlain } from '../../core/schema/type-guards';
import type { FieldValues } from '../kinds/kind';

/** The folders from which containerd reads configuration of one's own: of version 1 and of version 2. */
const OWN_CONFIGURATION = /\/etc\/containerd\/conf2?\.d\b/;

/**
 * Why the platform refuses another runtime for a group: a NodeGroupConfiguration writes files for the one that it has, and nodes with such
 * files keep their runtime. Undefined if nothing stands in the way.
 *
 * @param group The identity of the group: `NodeGroup/worker`.
 * @param documents The objects of the cluster, by their identities.
 */
export function runtimeObstacle(group: string, documents: ReadonlyMap<string, FieldValues>): string | undefined {
  const name = group.slice(group.indexOf('/') + 1);
  for (const [identity, { spec }] of documents) {
    if (!identity.startsWith('NodeGroupConfiguration/') || !isPlain(spec)) continue;
    const { nodeGroups, content } = spec;
    const isMeant = Array.isArray(nodeGroups) && nodeGroups.some((one) => one === name || one === '*');
    const [folder] = OWN_CONFIGURATION.exec(String(content)) ?? [];
    if (!isMeant || folder === undefined) continue;
    return storedRuntimeObstacle(identity.slice(identity.indexOf('/') + 1), folder);
  }
  return undefined;
}
