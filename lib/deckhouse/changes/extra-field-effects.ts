import { SCALE_MASTERS } from '../../changes/compare/changed-masters';
import type { FieldEffects, Verdict } from '../../changes/compare/field-effects';
import { needsRunbook, upgradeEffect } from '../../changes/compare/field-effects';
import type { RecordedField } from '../../changes/lock/cluster-record';
import { itemsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { isEmptySelector } from '../rules/engine/label-selector';

export const UPGRADE_DECKHOUSE = 'upgrade-deckhouse';
export const REBUILD_MASTERS = 'rebuild-masters';

/** What Deckhouse does when a field changes. */
export const DECKHOUSE_EFFECTS = {
  'refused once set': selectorEffect,
  'stays on': (before) => ({
    effect: before?.value === true ? 'refused' : 'restarts the control plane',
    note: 'it cannot be switched off again',
  }),
  'upgrades Deckhouse': upgradeEffect(UPGRADE_DECKHOUSE),
  'upgrades Deckhouse on LTS': upgradeEffect(UPGRADE_DECKHOUSE, 10),
  'taints nodes': (_, after) =>
    after?.value === 'NoExecute'
      ? { effect: 'in place', note: 'Pods that do not tolerate the taint are evicted at once' }
      : { effect: 'in place' },
  'needs reboots': { effect: 'in place', note: 'Pods may be unreachable until you have rebooted all nodes' },
  'restarts the control plane and kubelet': {
    effect: 'restarts the control plane',
    note: 'kubelet restarts, too, if it reads the value',
  },
  'restarts the control plane, for new Pods': {
    effect: 'restarts the control plane',
    note: 'Pods keep the old value until you restart them',
  },
  'scales masters': needsRunbook(SCALE_MASTERS),
  'replaces masters': needsRunbook(REBUILD_MASTERS),
  'moves masters': needsRunbook(REBUILD_MASTERS),
  'moves nodes': { effect: 'replaces nodes' },
  'places machines': { effect: 'unknown' },
  'new clusters only': { effect: 'in place', note: 'read only when a cluster is made' },
  'changes public addresses': publicAddressEffect,
} satisfies FieldEffects;

/** A node group can get a selector, but Deckhouse rejects an update that changes or removes one. */
function selectorEffect(before?: RecordedField, after?: RecordedField): Verdict {
  if (!isPlain(before?.value)) return { effect: 'in place' };
  if (isPlain(after?.value)) return { effect: 'refused' };
  return isEmptySelector(before.value)
    ? { effect: 'in place' }
    : { effect: 'refused', note: 'keep the selector, with `count: 0`' };
}

/** Whether a list of public addresses only got longer or shorter, so that the machines that stay keep theirs. */
export function isResized(before: unknown, after: unknown): boolean {
  const [old, wanted] = [itemsAt(before), itemsAt(after)];
  const common = Math.min(old.length, wanted.length);
  return common > 0 && old.length !== wanted.length && old.slice(0, common).every((one, i) => one === wanted[i]);
}

/** Each machine gets the address at its index in the list. */
function publicAddressEffect(before?: RecordedField, after?: RecordedField): Verdict {
  const wanted = itemsAt(after?.value);
  const replaced = itemsAt(before?.value).filter((address, i) => address !== wanted[i]);
  if (replaced.length === 0) return { effect: 'in place', note: 'machines that exist keep their addresses' };
  return replaced.includes('Auto')
    ? { effect: 'unknown', note: 'before Deckhouse 1.77.3, dhctl cannot revert an `Auto` address' }
    : { effect: 'in place' };
}
