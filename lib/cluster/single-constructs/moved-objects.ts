import type { IConstruct } from 'constructs';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isInScopes } from '../../changes/lock/record-parts';
import type { AppLock } from '../app-lock';
import type { ConstructGroup, SingleObject } from './groups';
import { releaseOf } from './record';

/** An object of the program that has the key of one which has left its group. */
interface Successor {
  readonly written: SingleObject;
  /** Its scope in another group. Undefined if it is not a single construct. */
  readonly scope?: IConstruct | undefined;
  /** Whether the lock already has it in its new place. */
  readonly isLocked: boolean;
}

type FindSuccessor = (key: string, entry: ClusterRecord) => Successor | undefined;

/** @param others The app's objects that are in no group. */
export function findSuccessors(
  groups: readonly ConstructGroup[],
  others: readonly SingleObject[],
  found: AppLock | undefined,
): FindSuccessor {
  const byKey = new Map(others.map((one) => [one.key, one]));
  const hasObject = (name: string, key: string): boolean =>
    Object.hasOwn(found?.lock.cluster(name)?.objects ?? {}, key);
  return (key, entry) => {
    // A scope leaves its entry when it gets an object that another scope of the entry has too.
    for (const { name, objects, scopes } of groups) {
      const written = objects.get(key);
      if (written === undefined || !isInScopes(entry, written.object.node.path)) continue;
      const scope = written.object.node.scopes.findLast((one) => scopes.includes(one));
      return { written, scope, isLocked: hasObject(name, key) };
    }
    const written = byKey.get(key);
    return written && { written, isLocked: [...(found?.known ?? [])].some((name) => hasObject(name, key)) };
  };
}

/**
 * Finds the objects of an entry that have left its group, but not the program. One that is now in a cluster or in another
 * group stays in this group until the lock has it there, so that it is never unguarded.
 *
 * @returns The group with those objects, and the paths of the constructs that have taken over the others, by key.
 */
export function followMovedObjects(
  own: ConstructGroup,
  entry: ClusterRecord,
  successorOf: FindSuccessor,
): { readonly group: ConstructGroup; readonly moved: Readonly<Record<string, string>> } {
  const objects = new Map(own.objects);
  const scopes = new Set(own.scopes);
  const moved: Record<string, string> = {};
  for (const key of Object.keys(entry.objects).filter((one) => !own.objects.has(one))) {
    const { written, scope, isLocked } = successorOf(key, entry) ?? {};
    if (written === undefined) continue;
    if (isLocked === true || releaseOf(written.object) === undefined) {
      moved[key] = written.object.node.path;
      continue;
    }
    objects.set(key, written);
    if (scope !== undefined) scopes.add(scope);
  }
  return { group: { name: own.name, scopes: [...scopes], objects }, moved };
}
