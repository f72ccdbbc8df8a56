import type { Change } from '../../changes/change';
import { isSame, judgeField } from '../../changes/compare/field-effects';
import { objectVerdict } from '../../changes/compare/object-effects';
import { isWithin, valuesIn } from '../../changes/lock/contents';
import { keysOf, withoutAbsent } from '../../changes/lock/object-keys';
import type { GuardedField } from '../../core/schema/guarded-fields';
import { guardedFields } from '../../core/schema/guarded-fields';
import type { ObjectShape } from '../../core/schema/shape';
import { literalSecrets } from '../../core/secrets/secret-fields';
import { holdsPlaceholder } from '../../core/secrets/secret-value';
import { KINDS } from '../../deckhouse/kinds';
import { secretShape } from '../../deckhouse/kinds/kind';
import type { ClusterObject } from '../system/kubectl';
import { declaredPart, fieldOf } from './applied-object';

/** No table says what is secret in other kinds, and the output ends up in the logs of pipelines. */
const SOUNDS_SECRET =
  /passw|secret|token|credential|licen[cs]e|(?:private|access|api)[-_]?key|\benv\b|:\/\/[^/@]{1,200}@/i;

const NO_TABLE: ObjectShape = { type: 'object', fields: {} };

/** The fields in which an object differs after an apply, each with the effect that `kvorum plan` would name. */
export function fieldChanges(
  subject: string,
  manifest: ClusterObject,
  live: ClusterObject,
  applied: ClusterObject,
): readonly Change[] {
  const shape = shapeOf(manifest);
  const [from, to] = [valuesIn(declaredPart(live, manifest)), valuesIn(declaredPart(applied, manifest))];
  const [were, are] = [guardedFields(shape, live), guardedFields(shape, applied)];
  const secrets = literalSecrets(shape, live).map((secret) => JSON.stringify(secret));
  const key = [manifest.kind, ...['namespace', 'name'].map((name) => fieldOf(manifest, 'metadata', name))];
  const whole = objectVerdict(key.filter((part) => typeof part === 'string').join('/'), false);
  const ofProgram = valuesIn(manifest);
  const changed = keysOf(from, to).filter((place) => !isSame(from[place], to[place]));
  return changed
    .filter((place) => !changed.some((other) => other !== place && isWithin(other, place)))
    .map((property): Change => {
      const values = withoutAbsent({ before: from[property], after: to[property] });
      const text = JSON.stringify([property, values, ofProgram[property]]);
      const isSecret =
        manifest.kind === 'Secret' ||
        holdsPlaceholder(text) ||
        SOUNDS_SECRET.test(text) ||
        secrets.some((secret) => text.includes(secret));
      const verdict = (isWithin(property, 'metadata') ? undefined : whole) ?? effectAt(property, were, are);
      return { subject, property, ...(isSecret ? {} : values), ...verdict };
    });
}

function shapeOf(manifest: ClusterObject): ObjectShape {
  const table = String(manifest.apiVersion).startsWith('deckhouse.io/')
    ? KINDS.find(({ kind }) => kind === manifest.kind)
    : undefined;
  return table === undefined ? NO_TABLE : secretShape(table, String(fieldOf(manifest, 'metadata', 'name')));
}

function effectAt(
  place: string,
  were: readonly GuardedField[],
  are: readonly GuardedField[],
): Pick<Change, 'effect' | 'runbook' | 'note'> {
  for (const { property } of [...are, ...were]) {
    if (!isWithin(place, property) && !isWithin(property, place)) continue;
    const [before, after] = [were, are].map((fields) => fields.find((field) => field.property === property));
    if (!isSame(before?.value, after?.value)) return judgeField(before, after);
  }
  return { effect: 'in place' };
}
