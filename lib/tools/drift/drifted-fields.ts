import type { Verdict } from '../../changes/compare/field-effects';
import { fieldEffect } from '../../changes/compare/field-effects';
import { diffContents, isWithin, keepInnermostPaths, valuesIn } from '../../changes/lock/contents';
import { isSame } from '../../changes/lock/lock-text';
import type { DraftRow } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { fieldAt, withoutAbsent } from '../../core/schema/fields-at';
import type { GuardedField } from '../../core/schema/guarded-fields';
import { listGuardedFields } from '../../core/schema/guarded-fields';
import type { ObjectSchema } from '../../core/schema/schema';
import { mayHoldSecret } from '../../core/secrets/secret-names';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import { mapLeaves, secretsInLeaf } from '../../core/secrets/secrets-in-object';
import { DECKHOUSE_EFFECTS } from '../../deckhouse/changes/extra-field-effects';
import { objectVerdict } from '../../deckhouse/changes/object-effects';
import { withWipeNote } from '../../deckhouse/changes/shrinking-groups';
import { KINDS } from '../../deckhouse/kinds';
import { secretSchema } from '../../deckhouse/kinds/kind';
import type { ClusterObject } from '../system/kubectl';
import { declaredPart } from './applied-object';

const NO_TABLE: ObjectSchema = { type: 'object', fields: {} };

/** The fields that an apply would change, each with the effect that `kvorum plan` would report. */
export function driftedFields(
  key: string,
  manifest: ClusterObject,
  live: ClusterObject,
  applied: ClusterObject,
): readonly DraftRow[] {
  const shape = schemaOf(manifest);
  const liveFields = listGuardedFields(shape, live);
  const appliedFields = listGuardedFields(shape, applied);
  const secrets = [live, applied, manifest].map((object) => secretPlaces(object, shape));
  const whole = objectVerdict(key, false);
  const ofProgram = valuesIn(manifest);
  const changed = diffContents(valuesIn(declaredPart(live, manifest)), valuesIn(declaredPart(applied, manifest)));
  return keepInnermostPaths(changed).map(({ property, before, after }): DraftRow => {
    const values = withoutAbsent({ before, after });
    const text = JSON.stringify([property, values, ofProgram[property]]);
    const isSecret =
      manifest.kind === 'Secret' ||
      hasPlaceholder(text) ||
      mayHoldSecret(text) ||
      secrets.some((places) => places.has(property));
    const verdict =
      (isWithin(property, 'metadata') ? undefined : whole) ?? effectAt(property, liveFields, appliedFields);
    return withWipeNote({ ...startObjectRow(key), property, ...(isSecret ? {} : values), ...verdict });
  });
}

/** Whether an object has a value that is declared as a secret, or looks like one. */
export function containsSecret(object: ClusterObject): boolean {
  return secretPlaces(object, schemaOf(object)).size > 0;
}

/** The paths, as rows have them, whose values contain a secret. */
function secretPlaces(object: ClusterObject, shape: ObjectSchema): ReadonlySet<string> {
  const values = valuesIn(object);
  const hidden = valuesIn(mapLeaves(object, shape, (leaf) => (secretsInLeaf(leaf).spans.length > 0 ? '' : leaf.value)));
  return new Set(Object.keys(values).filter((property) => !isSame(values[property], hidden[property])));
}

function schemaOf(manifest: ClusterObject): ObjectSchema {
  const table = String(manifest.apiVersion).startsWith('deckhouse.io/')
    ? KINDS.find(({ kind }) => kind === manifest.kind)
    : undefined;
  return table === undefined ? NO_TABLE : secretSchema(table, String(fieldAt(manifest, 'metadata', 'name')));
}

function effectAt(place: string, were: readonly GuardedField[], are: readonly GuardedField[]): Verdict {
  for (const { property } of [...are, ...were]) {
    if (!isWithin(place, property) && !isWithin(property, place)) continue;
    const before = were.find((field) => field.property === property);
    const after = are.find((field) => field.property === property);
    if (!isSame(before?.value, after?.value)) return fieldEffect(DECKHOUSE_EFFECTS, before, after);
  }
  return { effect: 'in place' };
}
