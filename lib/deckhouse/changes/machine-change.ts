import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { digestOf } from '../../core/digest';
import type { Fields } from '../../core/schema/fields-at';
import { fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterContext } from '../../roles/cluster-context';
import type { ClusterStep } from '../../topology/cluster-step';
import type { DhctlConfiguration } from '../dhctl/dhctl-configuration';
import { classFieldOf, toInstanceClassSpec } from '../dhctl/yandex-migration';
import type { GroupEdit, MachineChange } from '../runbooks/cloud/group-edit';
import { CHANGE_MACHINES } from '../runbooks/cloud/group-edit';
import type { GroupChange } from './machine-groups';
import { ADDRESSES, listGroupChanges } from './machine-groups';
import { recordedInstances } from './migrated-groups';

/** The API server would put these values back into a class, so an edit cannot remove them. */
const SERVER_DEFAULTS = { coreFraction: 100, networkType: 'Standard' };

/** What the program changes in the permanent machines of a running cluster; undefined if no script has work to do. */
export function findMachineChange(
  deployed: ClusterRecord | undefined,
  dhctl: DhctlConfiguration | undefined,
): MachineChange | undefined {
  const provider = dhctl?.yandex ?? dhctl?.cloud;
  if (deployed?.platform !== 'Deckhouse' || provider === undefined) return undefined;
  const { kind } = provider;
  const prefix = stringAt(dhctl?.cluster._document(), 'cloud', 'prefix');
  const document = provider._document();
  const fields = Object.fromEntries(
    provider._guardedFields().map(({ property, ...field }) => [`${kind} ${property}`, field]),
  );
  const entryOf = (name: string): unknown =>
    name === 'master'
      ? document.masterNodeGroup
      : itemsAt(document, 'nodeGroups').find((group) => stringAt(group, 'name') === name);
  const groups = listGroupChanges(deployed, { fields, tracked: { [kind]: ['*'] } }).map((group) =>
    toEdit(group, fieldsAt(entryOf(group.name)), kind === 'YandexClusterConfiguration'),
  );
  const json = JSON.stringify(groups);
  // A script must not contain a secret.
  if (prefix === undefined || groups.length === 0 || hasPlaceholder(json)) return undefined;
  return { prefix, groups, digest: digestOf(json, 12) };
}

function toEdit({ fields, ...counts }: GroupChange, wanted: Fields, isYandex: boolean): GroupEdit {
  const paths = [...new Set(fields.map(({ path }) => path))];
  // The list of addresses only follows the count.
  const changed = paths.flatMap((path) => (path === ADDRESSES ? [] : (path.split('/')[1] ?? [])));
  if (counts.to === undefined || changed.length === 0) return { ...counts, wanted, paths, classPatch: undefined };
  const machine = fieldsAt(wanted, 'instanceClass');
  const spec = isYandex ? toInstanceClassSpec({ ...SERVER_DEFAULTS, ...machine }) : machine;
  const names = isYandex ? changed.flatMap((name) => classFieldOf(name) ?? []) : changed;
  const patch = Object.fromEntries(names.map((name) => [name, spec[name] ?? null]));
  return { ...counts, wanted, paths, classPatch: counts.from === undefined ? spec : patch };
}

/** Adds the step that runs `change-machines`, if there is such a change. */
export function withMachineStep(
  steps: readonly ClusterStep[],
  { deployed, folder, _hasRunbooks }: ClusterContext,
  dhctl: DhctlConfiguration | undefined,
): readonly ClusterStep[] {
  const change = _hasRunbooks === false ? undefined : findMachineChange(deployed, dhctl);
  if (deployed === undefined || change === undefined) return steps;
  const step: ClusterStep = {
    id: CHANGE_MACHINES,
    title: 'Change the machines with dhctl',
    where: 'workstation',
    run: [{ file: `files/${folder}/runbooks/${CHANGE_MACHINES}.sh` }, '--change', change.digest],
    delivers: 'interactive',
    needs: ['kubectl'],
  };
  if (!precedesManifests(change, deployed)) return [...steps, step];
  return steps.flatMap((other) => (other.delivers === 'manifest' ? [step, other] : other));
}

/**
 * A migrated group's manifest has its count. The runbook should write that first: it pauses the hourly converge, and adds
 * the public addresses without which Deckhouse rejects the count. But it needs new groups and templates from the manifests.
 */
function precedesManifests({ groups }: MachineChange, deployed: ClusterRecord): boolean {
  return (
    groups.some(({ name, from, to }) => from !== to && recordedInstances(deployed, name) !== undefined) &&
    groups.every(({ from, to, paths }) => to === undefined || (from !== undefined && !paths.includes('nodeTemplate')))
  );
}
