import { needsRunbook } from '../../changes/compare/field-effects';
import type { InterruptionRules, PlatformRules, Records, RowDelivery } from '../../changes/compare/platform-rules';
import { changedFields } from '../../changes/compare/recorded-fields';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { MACHINE } from '../../changes/lock/tracked-fields';
import { listLeavingWorkers } from '../../changes/rows/hosts';
import type { DraftRow } from '../../changes/target';
import { startHostRow } from '../../changes/target';
import { digestOf } from '../../core/digest';
import { withoutAbsent } from '../../core/schema/fields-at';
import { reviseAuditRow } from './audit-row';
import { mayBeNewDefault, reviseDefaultRows } from './default-rows';
import { machineConfigEffect } from './machine-config-effects';
import { reviseManualRows } from './manual-settings';
import { hostsInOtherZones } from './moved-hosts';
import { labelsZone, nodeRowDelivery, reviseNodeRows } from './node-settings';
import { reviseUnsavedEditsRow } from './unsaved-edits';
import { reviseUpgradeRows } from './upgrade-rows';

/** The ClusterConfiguration and the audit policy of an `ExistingKubeadm`. */
const SETTINGS_FILE = /^file\/.*\/kubeadm\/(?:kubeadm-config\.yaml$|masters\/)/;

const INTERRUPTIONS: InterruptionRules = {
  rollsBack: 'reconfigure-control-plane',
  mustFinish: [
    'upgrade-kubernetes',
    'rotate-encryption-key',
    'harden-cluster',
    'scale-masters',
    'change-etcd-servers',
    'move-hosts',
    'remove-nodes',
  ],
};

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
  canSkipWorkers: ({ platform }, rows) => platform === 'kubeadm' && !rows.some(needsEveryNode),
  interruptions: ({ platform }) => (platform === 'kubeadm' ? INTERRUPTIONS : undefined),
  separateRows: ['reconfigure-control-plane'],
  mayBeNewDefault,
  diffHosts,
  labelsZone,
  reviseFields: (rows, records) =>
    reviseNodeRows(
      reviseUnsavedEditsRow(
        reviseUpgradeRows(reviseDefaultRows(reviseManualRows(rows.map(withShortCa), records), records), records),
        records,
      ),
      records,
    ).map((row) => reviseAuditRow(row, records)),
  presenceEffect: (key, records) =>
    kindOf(key) === MACHINE && Object.hasOwn(records.after.objects, key)
      ? machineConfigEffect(records, nameOf(key), [])
      : undefined,
  machineConfigEffect,
  // The files repeat settings that have their own rows, and are recorded with those.
  hidesFile: (key, _, { before, after }) =>
    SETTINGS_FILE.test(key) && changedFields(before, after).some((field) => field.startsWith('kubeadm ')),
  delivery: (row, records) => nodeRowDelivery(row, records) ?? newWorkerDelivery(row, records) ?? flagsDelivery(row),
} satisfies PlatformRules;

/** These runbooks change every node, and a machine is stopped only while all others run. */
function needsEveryNode({ effect, runbook = '' }: DraftRow): boolean {
  return effect === 'stops machines' || ['upgrade-kubernetes', 'harden-cluster', 'move-hosts'].includes(runbook);
}

/** PEM text does not fit into a row, and all certificates begin alike. */
function withShortCa(row: DraftRow): DraftRow {
  if (row.property !== 'oidc.ca') return row;
  const shorten = (pem: unknown): unknown => (typeof pem === 'string' ? digestOf(pem, 12) : pem);
  return withoutAbsent({ ...row, before: shorten(row.before), after: shorten(row.after) });
}

/** A setting that the machine configs have reaches the hosts with them. */
function flagsDelivery({ target, effect }: DraftRow): RowDelivery | undefined {
  return target.name === 'kubeadm' && effect === 'needs apply.sh' ? { delivery: 'host update' } : undefined;
}

/** `add-nodes` joins a new worker that has no machine config. */
function newWorkerDelivery({ target, effect }: DraftRow, { before, after }: Records): RowDelivery | undefined {
  const isNew =
    target.type === 'host' && effect === 'adds or removes nodes' && !Object.hasOwn(before.hosts, target.name);
  const isPrepared = after.platform === 'kubeadm' && !Object.hasOwn(after.objects, `${MACHINE}/${target.name}`);
  return isNew && isPrepared && after.hosts[target.name]?.address !== undefined
    ? { delivery: 'host update' }
    : undefined;
}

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
