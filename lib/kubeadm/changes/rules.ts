import { needsRunbook } from '../../changes/compare/field-effects';
import type { PlatformRules, Records } from '../../changes/compare/platform-rules';
import { changedFields } from '../../changes/compare/recorded-fields';
import { kindOf } from '../../changes/lock/object-keys';
import { MACHINE } from '../../changes/lock/tracked-fields';
import { listLeavingWorkers } from '../../changes/rows/hosts';
import type { DraftRow } from '../../changes/target';
import { startHostRow } from '../../changes/target';
import { machineConfigEffect } from './machine-config-effects';
import { hostsInOtherZones } from './moved-hosts';
import { reviseUpgradeRows } from './upgrade-rows';

const SETTINGS_FILE = /^file\/.*\/kubeadm\/[^/]+\.yaml$/;

/** How a kubeadm cluster reacts to changes. */
export const KUBEADM_RULES = {
  fieldEffects: {
    'changes the members of etcd': needsRunbook('change-etcd-servers'),
    'rotates the encryption key': needsRunbook('rotate-encryption-key'),
    'hardens the cluster': (_, after) =>
      after === undefined
        ? { effect: 'refused', note: 'hardening cannot be turned off; override single settings instead' }
        : needsRunbook('harden-cluster'),
    'is set when the cluster is made': needsRunbook('reconfigure-control-plane'),
  },
  diffHosts,
  reviseFields: reviseUpgradeRows,
  presenceEffect: (key, { after }) =>
    kindOf(key) === MACHINE && Object.hasOwn(after.objects, key) ? machineConfigEffect(after, []) : undefined,
  machineConfigEffect: (entries, { after }) => machineConfigEffect(after, entries),
  // The files of an existing cluster repeat its settings, whose own rows say what delivers them.
  delivery: ({ target }, { before, after }) =>
    SETTINGS_FILE.test(target.name) && changedFields(before, after).length > 0 ? { delivery: 'none' } : undefined,
} satisfies PlatformRules;

/** Lists hosts that move to another zone, where their disks cannot follow, and workers that are removed. */
function diffHosts(records: Records): readonly DraftRow[] {
  const { before, after } = records;
  if (before.platform !== 'kubeadm') return [];
  const moved = hostsInOtherZones(before.hosts, after.hosts).map(({ name, role, from, to }) => ({
    ...startHostRow(name, role),
    property: 'zone',
    before: from,
    after: to,
    ...needsRunbook('move-hosts'),
  }));
  const note = 'its machine is kept until the change is accepted';
  return [...moved, ...listLeavingWorkers(records, 'remove-nodes').map((row) => ({ ...row, note }))];
}
