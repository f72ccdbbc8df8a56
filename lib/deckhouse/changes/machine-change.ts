import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { digestOf } from '../../core/digest';
import type { Fields } from '../../core/schema/fields-at';
import { fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterContext } from '../../roles/cluster-context';
import type { ClusterStep } from '../../topology/cluster-step';
import type { DhctlConfiguration } from '../dhctl/dhctl-configuration';
import type { GroupChange } from './machine-groups';
import { CHANGE_MACHINES, listGroupChanges } from './machine-groups';

/** A changed group with its new values. */
export interface GroupEdit extends GroupChange {
  /** Its entry in the program's provider configuration; empty if it is removed. */
  readonly wanted: Fields;
}

/** The input of the runbook `change-machines`. */
export interface MachineChange {
  /** The prefix of the machine names. */
  readonly prefix: string;
  readonly isYandex: boolean;
  readonly groups: readonly GroupEdit[];
  /** Tells this change from another one, whose unfinished script a synth keeps. */
  readonly digest: string;
}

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
  const groups = listGroupChanges(deployed, { fields, tracked: { [kind]: ['*'] } }).map((group) => ({
    ...group,
    wanted: fieldsAt(entryOf(group.name)),
  }));
  const json = JSON.stringify(groups);
  // A script must not contain a secret.
  if (prefix === undefined || groups.length === 0 || hasPlaceholder(json)) return undefined;
  return { prefix, isYandex: kind === 'YandexClusterConfiguration', groups, digest: digestOf(json, 12) };
}

/** The step that runs `change-machines`, if there is such a change. It comes after the manifests, which have the NodeGroups. */
export function machineSteps(context: ClusterContext, dhctl: DhctlConfiguration | undefined): readonly ClusterStep[] {
  const change = context._hasRunbooks === false ? undefined : findMachineChange(context.deployed, dhctl);
  if (change === undefined) return [];
  return [
    {
      id: CHANGE_MACHINES,
      title: 'Change the machines with dhctl',
      where: 'workstation',
      run: [{ file: `files/${context.folder}/runbooks/${CHANGE_MACHINES}.sh` }, '--change', change.digest],
      delivers: 'interactive',
      needs: ['kubectl'],
    },
  ];
}
