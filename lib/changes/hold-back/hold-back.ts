import type { ManifestRevision, RevisionFile } from '../../core/output/written-manifests';
import { documentText } from '../../core/output/yaml';
import { isPlain } from '../../core/schema/type-guards';
import type { Change } from '../change';
import type { Comparison } from '../compare/platform-rules';
import { kindOf } from '../lock/object-keys';
import type { HeldValue } from './held-values';
import { listHeldValues } from './held-values';

/** An object of which something is written as the cluster has it. */
interface HeldObject {
  readonly runbook: string;
  /** Whether the program has another value for the whole object, or for some of its fields. */
  readonly fields: (readonly [path: readonly string[], deployed: unknown])[] | undefined;
  /** The whole object as the cluster has it. */
  readonly deployed: unknown;
}

/**
 * The manifests while runbooks are pending: everything that would run the change by itself, as the cluster has it now. The
 * new form of each object is a file beside the runbook.
 *
 * @param folder The folder of the cluster in the output.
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
      const identity = identityOf(manifest);
      const object = held.get(identity);
      if (object === undefined) return manifest;
      newForms.set(identity, manifest);
      if (object.fields === undefined) return object.deployed;
      return object.fields.reduce((made, [path, value]) => withValue(made, path, value), manifest);
    },
    // Both are asked for when all manifests have been seen.
    others: () => [...held].flatMap(([identity, object]) => (newForms.has(identity) ? [] : (object.deployed ?? []))),
    files: () => filesOf(folder, held, newForms, rank),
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

function filesOf(
  folder: string,
  held: ReadonlyMap<string, HeldObject>,
  newForms: ReadonlyMap<string, unknown>,
  rank: (identity: string) => number,
): readonly RevisionFile[] {
  const inOrder = [...newForms].sort(([a], [b]) => rank(a) - rank(b));
  return inOrder.map(([identity, manifest], i) => {
    const name = `${String(i + 1).padStart(2, '0')}-${identity.replace('/', '-')}.yaml`;
    return { path: `${folder}/runbooks/${held.get(identity)!.runbook}/${name}`, text: documentText(manifest) };
  });
}

function identityOf(manifest: unknown): string {
  const { kind, metadata } = manifest as { readonly kind?: unknown; readonly metadata?: { readonly name?: unknown } };
  return `${String(kind)}/${String(metadata?.name)}`;
}

/** A copy with another value at a path; undefined leaves the field out. Objects on the way are made where they are missing. */
function withValue(object: unknown, [key = '', ...inner]: readonly string[], value: unknown): unknown {
  const { [key]: old, ...others } = isPlain(object) ? object : {};
  const next = inner.length === 0 ? value : withValue(old, inner, value);
  if (next === undefined) return others;
  // The order of the fields stays, so that the file differs in nothing else.
  return isPlain(object) && key in object ? { ...object, [key]: next } : { ...others, [key]: next };
}
