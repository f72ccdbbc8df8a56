import { storedRuntimeObstacle } from '../../changes/lock/stored-values';
import { isPlain } from '../../core/schema/type-guards';
import type { FieldValues } from '../kinds/kind';

/** The folders from which containerd v1 and v2 read custom configuration. */
const OWN_CONFIGURATION = /\/etc\/containerd\/conf2?\.d\b/;

/**
 * Why Deckhouse rejects a runtime change for a group: a NodeGroupConfiguration writes files for the current runtime,
 * and nodes with such files keep their runtime. Undefined if nothing blocks the change.
 *
 * @param group The group's identity, such as `NodeGroup/worker`.
 * @param documents The cluster's objects by identity.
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
