import type { ChangeEffect } from '../../changes/change';
import type { Verdict } from '../../changes/compare/field-effects';
import { fieldEffect } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import type { RecordedField } from '../../changes/lock/cluster-record';
import { kindOf, nameOf, splitFieldKey } from '../../changes/lock/object-keys';
import { onceFor } from '../../core/once-for';
import { DECKHOUSE_EFFECTS } from './extra-field-effects';
import { objectVerdict } from './object-effects';

const CHANGES_NODES = 'adds or removes nodes';
/** What new module settings can cause, the most disruptive first. */
const RESTARTS: readonly ChangeEffect[] = ['disrupts nodes', 'restarts the control plane', 'restarts kubelet'];

const fieldsByObject = onceFor(({ before, after }: Records) => {
  const found = new Map<string, RecordedField[]>();
  for (const [key, field] of Object.entries({ ...before.fields, ...after.fields })) {
    const [object = ''] = splitFieldKey(key);
    found.set(object, [...(found.get(object) ?? []), field]);
  }
  return found;
});

/** The effect of adding or removing a Deckhouse object. Undefined if it has no special effect. */
export function presenceEffect(key: string, records: Records): Verdict | undefined {
  const { before, after } = records;
  const isAdded = Object.hasOwn(after.objects, key);
  const ownEffect = after.platform === 'Deckhouse' ? objectVerdict(key, !isAdded) : undefined;
  if (ownEffect !== undefined) return ownEffect;
  const kind = kindOf(key);
  if (kind === 'StaticInstance') {
    const hostStays = Object.hasOwn(before.hosts, nameOf(key)) === Object.hasOwn(after.hosts, nameOf(key));
    return hostStays ? undefined : { effect: CHANGES_NODES };
  }
  if (kind !== 'NodeGroup' && kind !== 'ModuleConfig') return undefined;
  const verdicts = (fieldsByObject(records).get(key) ?? [])
    .filter(({ value }) => value !== null)
    .map((field) =>
      isAdded ? fieldEffect(DECKHOUSE_EFFECTS, undefined, field) : fieldEffect(DECKHOUSE_EFFECTS, field),
    );
  // The other fields of a group describe nodes that do not exist yet, or no longer exist.
  if (kind === 'NodeGroup') {
    const verdict = verdicts.find(({ effect }) => effect === CHANGES_NODES);
    const note = `apply does not delete it: run \`kubectl delete nodegroup ${nameOf(key)}\``;
    return isAdded ? verdict : { effect: 'in place', ...verdict, note };
  }
  const restarts = RESTARTS.flatMap((restart) => verdicts.filter(({ effect }) => effect === restart));
  return restarts[0] ?? verdicts.find(({ effect, note }) => effect === 'in place' && note !== undefined);
}
