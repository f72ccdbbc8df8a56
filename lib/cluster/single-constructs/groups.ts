import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { safeClusterName } from '../../topology/cluster-name';
import { digest } from '../recorded-output';
import type { WrittenObject } from '../written-objects';

/** An object that one of the library's Deckhouse constructs writes. */
export interface SingleObject extends WrittenObject {
  readonly object: ApiObject;
  /** Its key in the lock. */
  readonly key: string;
}

/** Single constructs that go to one cluster. */
export interface ConstructGroup {
  /** Its name in the lock and in commands. */
  readonly name: string;
  readonly scopes: IConstruct[];
  readonly objects: Map<string, SingleObject>;
}

/** A chart, or a scope around charts, whose objects are assumed to go to one cluster. */
interface Unit {
  readonly scope: IConstruct;
  readonly objects: readonly SingleObject[];
}

const NAME = 'constructs';

/**
 * Divides single constructs into the entries of a lock. They share one entry, so that an object can move between charts.
 * Scopes that have an object of the same name must be for different clusters, and get an entry each.
 *
 * @param entries The lock's entries of single constructs. Each gets a group, which may be empty.
 * @param taken The names of the lock's other entries.
 */
export function groupConstructs(
  objects: readonly SingleObject[],
  entries: ReadonlyMap<string, ClusterRecord>,
  taken: readonly string[],
): readonly ConstructGroup[] {
  const units = splitIntoUnits(objects, 1);
  const groups = new Map([...entries.keys()].map((name) => [name, emptyGroup(name)]));
  const placed = new Map<Unit, ConstructGroup>();
  const place = (unit: Unit, group: ConstructGroup): void => {
    placed.set(unit, group);
    group.scopes.push(unit.scope);
    for (const one of unit.objects) group.objects.set(one.key, one);
  };
  const candidates = units
    .flatMap((unit) => [...entries].map(([name, entry]) => ({ unit, name, score: similarity(unit, entry) })))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  for (const { unit, name } of candidates) {
    const group = groups.get(name)!;
    if (!placed.has(unit) && !unit.objects.some(({ key }) => group.objects.has(key))) place(unit, group);
  }

  const owners = Map.groupBy(
    units.flatMap((unit) => [...new Set(unit.objects.map(({ key }) => key))]),
    (key) => key,
  );
  const isApart = (unit: Unit): boolean => unit.objects.some(({ key }) => owners.get(key)!.length > 1);
  const create = (wanted: string): ConstructGroup => {
    let name = wanted;
    for (let i = 2; groups.has(name) || taken.includes(name); i++) name = `${wanted}-${i}`;
    return groups.set(name, emptyGroup(name)).get(name)!;
  };
  const apart = new Set([...placed].flatMap(([unit, group]) => (isApart(unit) ? [group] : [])));
  // The name of an entry of one scope says which cluster it is for, so other scopes do not join it.
  let common = [...groups.values()].find((group) => !apart.has(group) && (group.name === NAME || groups.size === 1));
  for (const unit of units.filter((one) => !placed.has(one))) {
    place(unit, isApart(unit) ? create(`${NAME}-${safeClusterName(unit.scope.node.path)}`) : (common ??= create(NAME)));
  }
  return [...groups.values()];
}

function emptyGroup(name: string): ConstructGroup {
  return { name, scopes: [], objects: new Map() };
}

/** The outermost scopes in which no object occurs twice. */
function splitIntoUnits(objects: readonly SingleObject[], depth: number): readonly Unit[] {
  return [...Map.groupBy(objects, ({ object }) => object.node.scopes[depth]!)].flatMap(([scope, own]) => {
    const hasDuplicates = new Set(own.map(({ key }) => key)).size < own.length;
    if (!hasDuplicates) return [{ scope, objects: own }];
    const byPlace = Map.groupBy(own, ({ chart }) => chart === scope);
    const direct = byPlace.get(true);
    return [...(direct ? [{ scope, objects: direct }] : []), ...splitIntoUnits(byPlace.get(false) ?? [], depth + 1)];
  });
}

/** A scope belongs to the entry that lists it. One that was renamed, or is new, belongs to the entry that has its objects. */
function similarity({ scope, objects }: Unit, entry: ClusterRecord): number {
  if (entry.scopes!.includes(scope.node.path)) return Number.MAX_SAFE_INTEGER;
  const known = objects.filter(({ key }) => Object.hasOwn(entry.objects, key));
  return known.length + known.filter(({ key, manifest }) => entry.objects[key] === digest(manifest)).length;
}
