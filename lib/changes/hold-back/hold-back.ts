import type { ManifestRevision, RevisionFile } from '../../core/output/written-manifests';
import { isPlain } from '../../core/schema/type-guards';
import type { Change } from '../change';
import type { Comparison } from '../compare/platform-rules';
import { kindOf } from '../lock/object-keys';
import type { HeldValue } from './held-values';
import { listHeldValues } from './held-values';

/** An object that is written with some or all of its deployed values. */
interface HeldObject {
  readonly runbook: string;
  /** The held fields and their deployed values. Undefined if the whole object is held back. */
  readonly fields: (readonly [path: readonly string[], deployed: unknown])[] | undefined;
  /** The whole object as it is deployed. */
  readonly deployed: unknown;
}

/**
 * Revises the manifests while runbooks are pending. Objects that would trigger the change keep their deployed values.
 * The new form of each object is written to a file next to the runbook.
 *
 * @param folder The cluster's output folder.
 */
export function holdBack(
  folder: string,
  comparison: Omit<Comparison, 'fieldEffects'>,
  changes: readonly Change[],
): ManifestRevision {
  const held = heldObjects(listHeldValues(changes, comparison));
  const order = comparison.platforms.flatMap(({ applyOrder = [] }) => applyOrder);
  const direction = comparison.after.masters > comparison.before.masters ? 1 : -1;
  const rank = (identity: string): number => order.indexOf(kindOf(identity)) * direction;
  const newForms = new Map<string, unknown>();
  return {
    written: (manifest) => {
      const identity = manifestObjectKey(manifest);
      const object = held.get(identity);
      if (object === undefined) return manifest;
      newForms.set(identity, manifest);
      if (object.fields === undefined) return object.deployed;
      return object.fields.reduce((made, [path, value]) => withValue(made, path, value), manifest);
    },
    // Both are called after all manifests have been processed.
    others: () => [...held].flatMap(([identity, object]) => (newForms.has(identity) ? [] : (object.deployed ?? []))),
    files: () => revisionFiles(folder, held, newForms, rank),
  };
}

function heldObjects(values: readonly HeldValue[]): ReadonlyMap<string, HeldObject> {
  const held = new Map<string, HeldObject>();
  for (const { runbook, key, deployed: value } of values) {
    const [identity = '', property] = key.split(' ', 2);
    const known = held.get(identity);
    if (property === undefined) held.set(identity, { runbook, fields: undefined, deployed: value });
    else if (known === undefined)
      held.set(identity, { runbook, fields: [[property.split('.'), value]], deployed: undefined });
    else known.fields?.push([property.split('.'), value]);
  }
  return held;
}

function revisionFiles(
  folder: string,
  held: ReadonlyMap<string, HeldObject>,
  newForms: ReadonlyMap<string, unknown>,
  rank: (identity: string) => number,
): readonly RevisionFile[] {
  const inOrder = [...newForms].sort(([a], [b]) => rank(a) - rank(b));
  return inOrder.map(([identity, manifest], i) => {
    const name = `${String(i + 1).padStart(2, '0')}-${identity.replace('/', '-')}.yaml`;
    return { path: `${folder}/runbooks/${held.get(identity)!.runbook}/${name}`, manifest };
  });
}

function manifestObjectKey(manifest: unknown): string {
  const { kind, metadata } = manifest as { readonly kind?: unknown; readonly metadata?: { readonly name?: unknown } };
  return `${String(kind)}/${String(metadata?.name)}`;
}

/** Copies an object with a new value at a path. Undefined removes the field. Missing parent objects are created. */
function withValue(object: unknown, [key = '', ...inner]: readonly string[], value: unknown): unknown {
  const { [key]: old, ...others } = isPlain(object) ? object : {};
  const next = inner.length === 0 ? value : withValue(old, inner, value);
  if (next === undefined) return others;
  // The field order is preserved, so that nothing else in the file changes.
  return isPlain(object) && key in object ? { ...object, [key]: next } : { ...others, [key]: next };
}
