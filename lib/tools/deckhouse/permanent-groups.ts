import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { keyOfObject } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { fieldAt, fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { recordedInstances, recordedMachine } from '../../deckhouse/changes/migrated-groups';
import { defaultClassName, diffMachine, isMigratedModule, YANDEX_MODULE } from '../../deckhouse/dhctl/yandex-migration';
import { predictAppliedObject } from '../drift/applied-object';
import { nameOf, readLiveObjects } from '../drift/live-objects';
import { CommandError } from '../system/errors';
import type { ClusterObject, Kubectl, ObjectQuery } from '../system/kubectl';
import { Progress } from '../system/progress';

/** What manifests would do to `cloudInstances`, in which a migrated provider keeps the number and class of its machines. */
export interface PermanentGroups {
  /** The groups whose manifest nobody may apply, with the reason in the note. */
  readonly rejected: readonly DraftRow[];
  /** The keys of the groups that lack the field, and that their manifest repairs. */
  readonly erased: readonly string[];
  /** Whether an interrupted runbook has changed a group whose manifest is still held back. */
  readonly isAheadOfLock: boolean;
  readonly warnings: string;
}

/** The `cloudInstances` of a group. Each is undefined if the field is missing there. */
interface Group {
  readonly key: string;
  readonly name: string;
  readonly live: unknown;
  /** After an apply of the manifest. */
  readonly applied: unknown;
}

const DECLARE = 'Set `migrated: true` in DhctlYandexCloud, and the release that the cluster runs';

/**
 * Compares the manifests of the CloudPermanent groups with the running cluster.
 *
 * @throws CommandError if the cluster is unreachable, or the user may not read what a repair has to compare.
 */
export function comparePermanentGroups(
  manifests: readonly ClusterObject[],
  records: Records,
  kubectl: Kubectl,
): PermanentGroups {
  const groups = readGroups(manifests, kubectl);
  const ahead = groups.filter((group) => isChangedByRunbook(group, records));
  const rejected = groups
    .filter((group) => !ahead.includes(group))
    .flatMap((group) =>
      validateGroup(group, records, kubectl).map((note): DraftRow => ({
        ...startObjectRow(group.key),
        effect: 'refused',
        note,
      })),
    );
  const lacking = groups.filter(({ name, live }) => live === undefined && recordedMachine(records.before, name));
  const unrepaired = lacking.filter(({ applied }) => applied === undefined).map(({ name }) => name);
  const isMigrated = (): boolean =>
    isMigratedModule(kubectl.get({ resource: 'moduleconfigs.deckhouse.io', names: [YANDEX_MODULE] }).objects[0]);
  return {
    rejected,
    erased: lacking.filter(({ applied }) => applied !== undefined).map(({ key }) => key),
    isAheadOfLock: ahead.length > 0,
    warnings:
      unrepaired.length > 0 && isMigrated()
        ? `warning: the cluster is migrated, but these node groups have lost the number and class of their machines: ${unrepaired.join(', ')}. ${DECLARE}\n`
        : '',
  };
}

function readGroups(manifests: readonly ClusterObject[], kubectl: Kubectl): readonly Group[] {
  const permanent = manifests.filter(
    (object) => object.kind === 'NodeGroup' && fieldAt(object, 'spec', 'nodeType') === 'CloudPermanent',
  );
  const progress = new Progress();
  return [...progress.during(() => readLiveObjects(permanent, kubectl, progress))].flatMap(([manifest, { object }]) =>
    object === undefined
      ? []
      : {
          key: keyOfObject(manifest),
          name: nameOf(manifest),
          live: fieldAt(object, 'spec', 'cloudInstances'),
          applied: fieldAt(predictAppliedObject(object, manifest), 'spec', 'cloudInstances'),
        },
  );
}

function countOf(instances: unknown): number {
  return Number(fieldAt(instances, 'minPerZone') ?? 0);
}

/** Their order has no meaning, because dhctl sorts them. */
function zonesOf(instances: unknown): string {
  return itemsAt(instances, 'zones').map(String).sort().join(', ') || 'none';
}

function isChangedByRunbook({ name, live, applied }: Group, { after }: Records): boolean {
  const wanted = recordedInstances(after, name);
  if (live === undefined || wanted === undefined) return false;
  return [wanted, live].every(
    (instances) => countOf(instances) !== countOf(applied) || zonesOf(instances) !== zonesOf(applied),
  );
}

function validateGroup(group: Group, records: Records, kubectl: Kubectl): readonly string[] {
  const { name, live, applied } = group;
  const recorded = recordedInstances(records.before, name);
  const isYandex = recordedMachine(records.before, name) !== undefined;
  if (applied === undefined) {
    // If the lock has the field, the plan shows its removal.
    if (live === undefined || recorded !== undefined) return [];
    const fix = isYandex ? DECLARE : 'Copy the field into the program with a JSON patch of the group';
    return [`its manifest would erase cloudInstances, which has the number and class of its machines. ${fix}`];
  }
  if (!isYandex) return [];
  /** Whether a value changes, and no row of the plan starts from the live one. */
  const isUnplanned = (valueOf: (instances: unknown) => unknown): boolean =>
    live === undefined || [applied, recorded].every((other) => other === undefined || valueOf(live) !== valueOf(other));
  return [
    ...(isUnplanned(countOf) ? validateCount(group, kubectl) : []),
    ...(classNameOf(live) === classNameOf(applied) ? [] : validateClass(group, records, kubectl)),
    ...(fieldAt(live, 'zones') !== undefined && isUnplanned(zonesOf)
      ? [`it has the zones ${zonesOf(live)}, but its manifest has ${zonesOf(applied)}. Correct the program`]
      : []),
  ];
}

function validateCount({ name, applied }: Group, kubectl: Kubectl): readonly string[] {
  const count = countOf(applied);
  const nodes = read(kubectl, { resource: 'nodes' })
    .filter((node) => stringAt(node, 'metadata', 'labels', 'node.deckhouse.io/group') === name)
    .map(nameOf);
  if (nodes.length === count) return [];
  return [
    `its manifest has a count of ${count}, but the cluster has ${nodes.length} (${nodes.join(', ')}), so dhctl would create or delete machines. ` +
      'Correct the program. If it is right, as after the loss of a machine, apply this NodeGroup with kubectl',
  ];
}

function validateClass(
  { name, live, applied }: Group,
  { before, after }: Records,
  kubectl: Kubectl,
): readonly string[] {
  const className = classNameOf(applied);
  const classes = read(kubectl, { resource: 'yandexinstanceclasses.deckhouse.io' });
  const found = classes.find((one) => nameOf(one) === className);
  if (found === undefined) {
    const candidates = classNameOf(live) ?? (classes.map(nameOf).join(', ') || 'none');
    const migrate =
      live === undefined && className === defaultClassName(name) ? 'Migrate the cluster first, or name' : 'Name';
    return [
      `the YandexInstanceClass ${className} does not exist; the cluster has ${candidates}. ${migrate} the group's class in \`instanceClassNames\``,
    ];
  }
  const differencesOf = (record: ClusterRecord): readonly string[] =>
    diffMachine(recordedMachine(record, name) ?? {}, fieldsAt(found, 'spec'));
  if ([before, after].some((record) => differencesOf(record).length === 0)) return [];
  return [
    `the YandexInstanceClass ${className} has ${differencesOf(after).join(', ')}, so dhctl could stop or replace machines. Correct the program or the class`,
  ];
}

function classNameOf(instances: unknown): string | undefined {
  return stringAt(instances, 'classReference', 'name');
}

function read(kubectl: Kubectl, query: ObjectQuery): readonly ClusterObject[] {
  const { objects, refusal, reason } = kubectl.get(query);
  if (refusal === undefined || refusal === 'unknown kind') return objects;
  throw new CommandError(`cannot compare the permanent node groups with the cluster's ${query.resource}: ${reason}`);
}
