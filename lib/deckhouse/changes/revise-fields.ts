import { SCALE_MASTERS } from '../../changes/compare/changed-masters';
import { needsRunbook } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import { isWithin } from '../../changes/lock/contents';
import { keysOfBoth, splitFieldKey } from '../../changes/lock/object-keys';
import { isTracked } from '../../changes/lock/tracked-fields';
import type { DraftRow } from '../../changes/target';
import { startRow } from '../../changes/target';
import { isResized, REBUILD_MASTERS, UPGRADE_DECKHOUSE } from './extra-field-effects';
import { withWipeNote } from './shrinking-groups';

/** The dhctl documents that define machines. */
const MACHINE_DOCUMENT = /^\w+ClusterConfiguration$/;

const MASTER_ADDRESSES = 'masterNodeGroup.instanceClass.externalIPAddresses';

const PAUSES = 'it pauses the hourly converge of Deckhouse first: do not run `dhctl config edit` before it';
const ONLY_MASTER =
  'dhctl would offer to scale to three masters and back, without the checks of a runbook. Revert this change, scale to three masters, make the change, and scale back';

/** Adjusts the rows of changed fields to the way dhctl and Deckhouse manage machines and versions. */
export function reviseFields(rows: readonly DraftRow[], records: Records): readonly DraftRow[] {
  const groups = listAddedOrRemovedGroups(records);
  const revised = rows.flatMap((row) => {
    const key = row.property === '' ? row.target.name : `${row.target.name} ${row.property}`;
    const group = groups.find((one) => isWithin(key, one));
    return group === undefined || key === `${group}.replicas` ? (reviseRow(row, key, records) ?? []) : [];
  });
  return [...revised, ...listImpliedUpgrade(revised, records)];
}

/** The property whose row reports a changed field. A dhctl node group that is added or removed has one row, for its replicas. */
export function reportedProperty(key: string, { before, after }: Records): string {
  const [object = '', property = ''] = splitFieldKey(key);
  const replicas = `${/^nodeGroups\.(?:"[^"]+"|[^.]+)/.exec(property)?.[0]}.replicas`;
  const replicasKey = `${object} ${replicas}`;
  return Object.hasOwn(before.fields, replicasKey) === Object.hasOwn(after.fields, replicasKey) ? property : replicas;
}

function reviseRow(row: DraftRow, key: string, { before, after }: Records): DraftRow | undefined {
  const from = before.fields[key];
  const to = after.fields[key];
  const { change } = (to ?? from)!;
  // Adding or removing a machine is not a move.
  if ((change === 'moves masters' || change === 'moves nodes') && (from === undefined || to === undefined))
    return undefined;
  if (change === 'places machines' && isTracked(before, 'master', 'zone') === true) {
    const note = 'machines that move have a row of their own';
    return { ...row, before: from?.value, after: to?.value, effect: 'in place', note };
  }
  if (change === 'upgrades Kubernetes' && after.kubernetes !== undefined && before.kubernetes === after.kubernetes) {
    const { runbook: _runbook, ...unchanged } = row;
    return { ...unchanged, effect: 'in place', note: `Kubernetes stays at ${after.kubernetes}` };
  }
  if (change === 'upgrades Kubernetes' && row.effect === 'disrupts nodes')
    return reviseAutomaticVersion(row, { before, after });
  const definesMachines = MACHINE_DOCUMENT.test(row.target.name);
  if (definesMachines && row.runbook === REBUILD_MASTERS && before.masters === 1) {
    return { ...row, note: ONLY_MASTER, fix: ONLY_MASTER };
  }
  const isScaled = before.masters !== after.masters;
  if (isScaled && row.property === MASTER_ADDRESSES && isResized(from?.value, to?.value)) {
    return {
      ...row,
      ...needsRunbook(SCALE_MASTERS),
      note: 'the runbook sets them together with the number of masters',
    };
  }
  if (row.note !== undefined) return row;
  if (!definesMachines) return withWipeNote(row);
  return row.runbook === SCALE_MASTERS || row.runbook === REBUILD_MASTERS ? { ...row, note: PAUSES } : row;
}

/** `Automatic` stands for the release's default version, which the records have if the release is known. */
function reviseAutomaticVersion(row: DraftRow, { before, after }: Records): DraftRow {
  const from = before.kubernetes;
  const to = after.kubernetes;
  if (from === undefined || to === undefined) return row;
  const minorOf = (version: string): number => Number(version.split('.')[1]);
  const versions = `Kubernetes ${from} -> ${to}`;
  if (minorOf(to) >= minorOf(from) - 1) return { ...row, note: versions };
  return { ...row, effect: 'refused', note: `${versions}: Deckhouse goes back one minor version at most` };
}

/** A release with a different default version also upgrades Kubernetes, unless the program sets the version. */
function listImpliedUpgrade(rows: readonly DraftRow[], { before, after }: Records): readonly DraftRow[] {
  const isPinned = Object.values(after.fields).some(
    ({ change, value }) => change === 'upgrades Kubernetes' && value === after.kubernetes,
  );
  const isUpgraded = rows.some(({ runbook }) => runbook === UPGRADE_DECKHOUSE);
  if (!isUpgraded || isPinned || (after.kubernetes !== undefined && before.kubernetes === after.kubernetes)) return [];
  const isKnown = before.kubernetes !== undefined && after.kubernetes !== undefined;
  const note = `Deckhouse upgrades every node to the default version of the new release${isKnown ? '' : ', if that is newer'}`;
  const values = { before: before.kubernetes ?? 'the old default', after: after.kubernetes ?? 'the new default' };
  return [{ ...startRow('cluster', 'Kubernetes'), ...values, ...needsRunbook(UPGRADE_DECKHOUSE), note }];
}

/**
 * The dhctl node groups that appear in only one of the records. Their other fields, such as the cores, affect no
 * running machine.
 */
function listAddedOrRemovedGroups({ before, after }: Records): readonly string[] {
  const isInOneRecord = (key: string): boolean =>
    Object.hasOwn(before.fields, key) !== Object.hasOwn(after.fields, key);
  return keysOfBoth(before.fields, after.fields)
    .flatMap((key) => /^(\w+ nodeGroups\..+)\.replicas$/.exec(key)?.[1] ?? [])
    .filter((group) => isInOneRecord(`${group}.name`) && isInOneRecord(`${group}.replicas`));
}
