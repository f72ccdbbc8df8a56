import { withoutAbsent } from '../../core/schema/fields-at';
import { describeChange } from '../change-report';
import type { Comparison } from '../compare/platform-rules';
import { withoutSecretValues } from '../compare/secret-values';
import { listHeldValues } from '../hold-back/held-values';
import { contentsOf, diffContents, isWithin } from '../lock/contents';
import { kindOf, splitFieldKey } from '../lock/object-keys';
import type { DraftRow } from '../target';
import { presence, startObjectRow, targetId } from '../target';

/**
 * One row for each value that is held back until a runbook is done.
 *
 * @param causes The rows that can need a runbook.
 */
export function diffHeldValues(comparison: Comparison, causes: readonly DraftRow[]): readonly DraftRow[] {
  return listHeldValues(causes, comparison).map(({ runbook, key, deployed, wanted }): DraftRow => {
    const [object = '', property] = splitFieldKey(key);
    const start = startObjectRow(object);
    const verdict = { effect: 'held back', runbook } as const;
    if (property !== undefined) {
      return { ...start, property, ...withoutAbsent({ before: deployed, after: wanted }), ...verdict };
    }
    if (deployed === undefined || wanted === undefined) return { ...start, ...presence(deployed, wanted), ...verdict };
    const fields = causes.filter(({ target }) => targetId(target) === targetId(start.target));
    return { ...start, ...verdict, note: describeHeldEdits(kindOf(object), deployed, wanted, fields) };
  });
}

/** Whether a held value contains the field of a row. A rejected change keeps its own row. */
export function isCoveredByHold({ target, property = '', effect }: DraftRow, held: readonly DraftRow[]): boolean {
  if (effect === 'refused') return false;
  return held
    .filter((hold) => targetId(hold.target) === targetId(target))
    .some((hold) => hold.property === undefined || `${property}.`.startsWith(`${hold.property}.`));
}

/** A whole object is held back, including edits that are unrelated to the runbook. No later plan would show those. */
function describeHeldEdits(kind: string, deployed: unknown, wanted: unknown, fields: readonly DraftRow[]): string {
  const sentences = diffContents(contentsOf(deployed), contentsOf(wanted)).map((changed) => {
    const effect = fields.find((field) => isWithin(changed.property, field.property ?? ''))?.effect ?? 'in place';
    const sentence = describeChange({ subject: '', ...withoutSecretValues(kind, changed), effect }).trim();
    return effect === 'in place' ? sentence : `${sentence} (${effect})`;
  });
  return `then ${sentences.join(', ')}`;
}
