import { quoteBashWord } from '../../../core/output/bash-word';
import type { Fields } from '../../../core/schema/fields-at';
import { fieldAt } from '../../../core/schema/fields-at';
import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { extractBashMessages, text } from '../../../runbooks/text';
import { releaseHas } from '../../release-features';
import type { DeckhouseRunbookCluster } from '../cluster';
import { inBothForms, SETTING } from './converge';
import source from './edit-groups.sh';
import type { GroupEdit, MachineChange } from './group-edit';

const BASH = new BashFile(source);

/** Opening lines that define the edit of the groups, for each form that the provider configuration can have. */
export function defineGroupEdits({ release }: DeckhouseRunbookCluster, { groups }: MachineChange): string {
  const editing = BASH.lines('editing', { edits: groups.map(editCommand).join('\n') });
  if (!releaseHas(release, 'providerMigration')) return editing;
  const grows = ({ from = 0, to = 0 }: GroupEdit): boolean => to > from;
  const classPatches = (areNew: boolean): readonly string[] =>
    groups.filter(({ from }) => (from === undefined) === areNew).flatMap(patchClass);
  const checks = groups
    .filter(({ to }) => to !== undefined)
    .map((group) => {
      const check = group.classPatch === undefined ? 'find_class' : 'require_own_class';
      return `${check} ${quoteBashWord(group.name)}`;
    });
  const objects = BASH.lines('editing_objects', {
    // There are never more machines than addresses.
    prerequisites: [...classPatches(true), ...groups.filter(grows).flatMap(patchAddresses)].join('\n'),
    objects: [
      ...classPatches(false),
      ...groups.flatMap(patchCount),
      ...groups.filter((group) => !grows(group)).flatMap(patchAddresses),
    ].join('\n'),
    checks: checks.join('\n'),
  });
  return `${editing}\n${objects}`;
}

/**
 * Saves the new settings of the groups for dhctl. No machine changes yet.
 *
 * @param resized The machines that must differ afterwards.
 */
export function setGroups(
  cluster: DeckhouseRunbookCluster,
  { groups }: MachineChange,
  resized: readonly string[],
): Step {
  const ifMigrated = (name: string): string =>
    releaseHas(cluster.release, 'providerMigration') ? BASH.lines(name) : '';
  return {
    ...SETTING,
    ...BASH.step('set_groups', { compare_objects: ifMigrated('compare_objects') }),
    interactive: BASH.lines('interact_set_groups', {
      write_prerequisites: ifMigrated('write_prerequisites'),
      write_objects: ifMigrated('write_objects'),
      resized: quoteBashWord(resized.join(' ')),
    }),
    messages: extractBashMessages(source),
    id: 'settings',
    title: text('The new settings of the machines are saved'),
    expect: inBothForms(
      cluster,
      text(
        'In the installer container, run `dhctl config edit provider-cluster-configuration`, and make the changes that `kvorum plan` lists for these groups: {groups}.',
        { groups: groups.map(({ name }) => name).join(', ') },
      ),
      text('make them in the NodeGroups and their instance classes too.'),
    ),
    seconds: 120,
    back: text('restore the previous settings with `dhctl config edit provider-cluster-configuration`'),
  };
}

function toJsonWord(value: unknown): string {
  return quoteBashWord(JSON.stringify(value ?? null));
}

function editCommand(group: GroupEdit): string {
  const { name, to, wanted } = group;
  const pairs = group.paths.map((path) => `${path} ${toJsonWord(fieldAt(wanted, ...path.split('/')))}`);
  return ['edit_group', quoteBashWord(name), ...(to === undefined ? ['null'] : [toJsonWord(wanted), ...pairs])].join(
    ' ',
  );
}

function patchLines(name: string, group: GroupEdit, spec: Fields): readonly string[] {
  return [BASH.lines(name, { group: quoteBashWord(group.name), patch: toJsonWord({ spec }) })];
}

function patchClass(group: GroupEdit): readonly string[] {
  return group.classPatch === undefined ? [] : patchLines('patch_class', group, group.classPatch);
}

function patchCount(group: GroupEdit): readonly string[] {
  const { from, to = 0 } = group;
  return from === to ? [] : patchLines('patch_count', group, { cloudInstances: { minPerZone: to, maxPerZone: to } });
}

/** After the migration, the module's settings have these lists, by group. */
function patchAddresses(group: GroupEdit): readonly string[] {
  return ['externalIPAddresses', 'externalSubnetIDs']
    .filter((list) => group.paths.includes(`instanceClass/${list}`))
    .flatMap((list) => {
      const parameters = { [list]: { [group.name]: fieldAt(group.wanted, 'instanceClass', list) ?? null } };
      return patchLines('patch_addresses', group, { settings: { nodes: { parameters } } });
    });
}
