import type { Change, ChangeEffect } from '../change';
import { inOrder } from '../change';
import { sentenceOf } from '../change-report';
import { valuesHeldBy } from '../hold-back/held-values';
import type { ClusterRecord } from '../lock/cluster-record';
import { contentsOf, isDigest, isWithin, recordedContents } from '../lock/contents';
import { keysOf, presence, split, subjectOf, withoutAbsent } from '../lock/object-keys';
import { isTracked, kindOf, STACK } from '../lock/tracked-fields';
import { changedFields, fieldValue, isCompared } from './changed-fields';
import type { Verdict } from './field-effects';
import { isSame, judgeField } from './field-effects';
import { guardedHostChanges, workerChanges } from './host-changes';
import { objectChanges } from './object-changes';
import { regroupedNodes } from './regrouped-nodes';
import { zoneChanges } from './zone-changes';

/** Documents of dhctl that say which machines there are. */
const CONVERGED = /^\w+ClusterConfiguration$/;
/** What Deckhouse does to machines without asking. */
const ALONE: readonly ChangeEffect[] = ['stops machines', 'adds or removes nodes'];
const CONVERGES = 'Deckhouse does it by itself within an hour, once `dhctl config edit` has told it';

const PAUSES = 'it pauses the hourly converge of Deckhouse first: do not run `dhctl config edit` before it';
/** What to do in place of a change that replaces the only master in a cloud. */
export const ONLY_MASTER =
  'dhctl would delete the only master. Revert this change, scale to three masters, make the change, and scale back';
const COUNT = 'spec.staticInstances.count';
const ANY_MACHINE = 'Deckhouse cleans up machines of its own choice';

/** The changes that a program makes to a cluster: those that stop it come first. */
export function compareClusters(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  if (before.platform !== after.platform) {
    const note = 'another distribution needs a cluster of its own';
    return [{ subject: 'distribution', before: before.platform, after: after.platform, effect: 'refused', note }];
  }
  const hosts = guardedHostChanges(before, after);
  const own = fieldChanges(before, after);
  const fields = [...own, ...impliedUpgrade(before, after, own)];
  const runbooks = new Set([...hosts, ...fields].flatMap(({ runbook }) => runbook ?? []));
  const held = heldChanges(before, after, runbooks, fields);
  const isHeld = ({ subject, property = '', effect }: Change): boolean =>
    effect !== 'refused' &&
    held.some(
      (other) =>
        other.subject === subject && (other.property === undefined || `${property}.`.startsWith(`${other.property}.`)),
    );
  const known = [...hosts, ...regroupedNodes(before, after), ...held, ...fields.filter((change) => !isHeld(change))];
  const objects = objectChanges(before, after, known);
  const said = new Set([...known, ...objects].map(({ subject }) => subject.split(' ').at(-1)));
  const others = workerChanges(before, after).filter(({ subject }) => !said.has(subject.split(' ').at(-1)));
  const zones = zoneChanges(before, after).filter(
    ({ subject }) =>
      !known.some(
        (other) =>
          (other.subject === subject && other.property === 'zone') ||
          (other.subject === subject.replace(/^\S+/, 'machine') && other.property === 'hypervisor'),
      ),
  );
  return inOrder([...known, ...others, ...objects, ...zones, ...notCompared(before, after)]);
}

function fieldChanges(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  const groups = groupsThatComeOrGo(keysOf(before.fields, after.fields), before, after);
  return changedFields(before, after).flatMap((key): readonly Change[] => {
    const [from, to] = [before.fields[key], after.fields[key]];
    const [object = '', property = ''] = split(key);
    // An object that comes or goes as a whole is said once.
    const isThere = ({ objects }: ClusterRecord): boolean => Object.hasOwn(objects, object);
    if (isThere(before) !== isThere(after)) return [];
    const { change } = (to ?? from)!;
    const group = groups.find((one) => isWithin(key, one));
    if (group !== undefined && key !== `${group}.replicas`) return [];
    // A machine that comes or goes does not move.
    if (change.startsWith('moves ') && (from === undefined || to === undefined)) return [];
    if (change === 'places machines' && isTracked(before, 'master', 'zone') === true) {
      const note = 'machines that move have a row of their own';
      return [
        { subject: subjectOf(object), property, before: from?.value, after: to?.value, effect: 'in place', note },
      ];
    }
    const values = {
      before: from === undefined ? writtenDefault(before, object, property) : fieldValue(before, key),
      after: to === undefined ? writtenDefault(after, object, property) : fieldValue(after, key),
    };
    const staysAt =
      change === 'upgrades Kubernetes' && before.kubernetes === after.kubernetes ? after.kubernetes : undefined;
    const verdict: Verdict =
      staysAt === undefined ? judgeField(from, to) : { effect: 'in place', note: `Kubernetes stays at ${staysAt}` };
    const isFewer = property === COUNT && Number(to?.value ?? 0) < Number(from?.value);
    const isOnlyMaster = verdict.runbook === 'rebuild-masters' && CONVERGED.test(object) && before.masters === 1;
    const note = isOnlyMaster
      ? ONLY_MASTER
      : (verdict.note ?? (isFewer ? ANY_MACHINE : convergerNote(object, verdict)));
    const more = note === undefined ? {} : { note };
    return [{ subject: subjectOf(object), property, ...withoutAbsent(values), ...verdict, ...more }];
  });
}

/** A release with another default version also upgrades Kubernetes, unless the program names a version. */
function impliedUpgrade(before: ClusterRecord, after: ClusterRecord, fields: readonly Change[]): readonly Change[] {
  const runbook = 'upgrade-deckhouse';
  const isNamed = Object.values(after.fields).some(
    ({ change, value }) => change === 'upgrades Kubernetes' && value === after.kubernetes,
  );
  const isUpgraded = fields.some((change) => change.runbook === runbook);
  if (!isUpgraded || isNamed || (after.kubernetes !== undefined && before.kubernetes === after.kubernetes)) return [];
  const isKnown = before.kubernetes !== undefined && after.kubernetes !== undefined;
  const note = `Deckhouse upgrades every node to the default version of the new release${isKnown ? '' : ', if that is newer'}`;
  const values = withoutAbsent({
    before: before.kubernetes ?? 'the old default',
    after: after.kubernetes ?? 'the new default',
  });
  return [{ subject: 'Kubernetes', ...values, effect: 'needs a runbook', runbook, note }];
}

function convergerNote(object: string, { effect, runbook }: Verdict): string | undefined {
  if (!CONVERGED.test(object)) return undefined;
  if (runbook === 'scale-masters' || runbook === 'rebuild-masters') return PAUSES;
  return ALONE.includes(effect) ? CONVERGES : undefined;
}

/** Node groups of dhctl that only one side has. Their number of nodes says it all: no machine stops for their cores. */
function groupsThatComeOrGo(keys: readonly string[], before: ClusterRecord, after: ClusterRecord): readonly string[] {
  const isNamed = ({ fields }: ClusterRecord, group: string): boolean => Object.hasOwn(fields, `${group}.name`);
  const isCounted = ({ fields }: ClusterRecord, group: string): boolean => Object.hasOwn(fields, `${group}.replicas`);
  return keys
    .flatMap((key) => /^(\w+ nodeGroups\..+)\.replicas$/.exec(key)?.[1] ?? [])
    .filter((group) => [isNamed, isCounted].every((has) => has(before, group) !== has(after, group)));
}

/** A value that is the default of the platform is not among the fields of a record, although the object has it. */
function writtenDefault(record: ClusterRecord, object: string, property: string): unknown {
  const value = recordedContents(record, object)?.[property];
  return isDigest(value) ? undefined : value;
}

/** Fields that the writer of the lock did not look at: one change for each kind. */
function notCompared(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  const found = new Map<string, Set<string>>();
  for (const [key, { change }] of Object.entries(after.fields)) {
    const [object = '', property = ''] = split(key);
    if (change === 'new clusters only' || Object.hasOwn(before.fields, key) || isCompared(before, after, key)) continue;
    // An object that is new is said as a whole. The fields of one that is the same to the byte are the same, too.
    const [was, is] = [before.objects[object], after.objects[object]];
    if (is !== undefined && (was === undefined || was === is)) continue;
    const kind = kindOf(object);
    found.set(kind, (found.get(kind) ?? new Set()).add(property.replace(/^spec\./, '')));
  }
  const fields = [...found].map(([subject, properties]): Change => {
    return { subject, property: [...properties].sort().join(', '), effect: 'not compared' };
  });
  // Locks of the last release know no resources and no files. A row for each would be a difference where nothing has changed.
  const hasStacks = Object.keys(after.objects).some((key) => kindOf(key) === STACK);
  return hasStacks && isTracked(before, STACK) !== true
    ? [...fields, { subject: 'stacks of Terraform', effect: 'not compared' }]
    : fields;
}

function heldChanges(
  before: ClusterRecord,
  after: ClusterRecord,
  runbooks: ReadonlySet<string>,
  fields: readonly Change[],
): readonly Change[] {
  return valuesHeldBy(runbooks, before, after).map(({ runbook, key, deployed, wanted }): Change => {
    const [object = '', property] = split(key);
    const values = property === undefined ? presence(deployed, wanted) : { before: deployed, after: wanted };
    const at = property === undefined ? {} : { property };
    const subject = subjectOf(object);
    const isEdited = property === undefined && deployed !== undefined && wanted !== undefined;
    const more = isEdited
      ? {
          note: heldFields(
            deployed,
            wanted,
            fields.filter((field) => field.subject === subject),
          ),
        }
      : {};
    return { subject, ...at, ...withoutAbsent(values), effect: 'held back', runbook, ...more };
  });
}

/** An object is held back as a whole, with changes that have nothing to do with the runbook. No later plan shows them. */
function heldFields(deployed: unknown, wanted: unknown, guarded: readonly Change[]): string {
  const [from, to] = [contentsOf(deployed), contentsOf(wanted)];
  const changed = keysOf(from, to).filter((place) => !isSame(from[place], to[place]));
  const sentences = changed.map((property) => {
    const effect = guarded.find((field) => isWithin(property, field.property ?? ''))?.effect ?? 'in place';
    const sentence = sentenceOf({ subject: '', property, before: from[property], after: to[property], effect }).trim();
    return effect === 'in place' ? sentence : `${sentence} (${effect})`;
  });
  return `then ${sentences.join(', ')}`;
}
