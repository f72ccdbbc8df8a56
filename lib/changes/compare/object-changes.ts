import type { Change, ChangeEffect } from '../change';
import type { ClusterRecord } from '../lock/cluster-record';
import type { Contents } from '../lock/contents';
import { isDigest, isSameContent, isWithin, recordedContents } from '../lock/contents';
import { keysOf, presence, subjectOf, withoutAbsent } from '../lock/object-keys';
import { FILE, isTracked, kindOf, LIBVIRT_SCRIPT, RESOURCE, SETTINGS, STACK } from '../lock/tracked-fields';
import type { Verdict } from './field-effects';
import { judgeInstalledMachine } from './installer-changes';
import { objectVerdict } from './object-effects';
import { presenceVerdicts } from './presence-effects';
import { allowedBy } from './security-rules';

/** Sorts of digests that some writers of locks did not record. */
const SORTS = [STACK, SETTINGS, RESOURCE, FILE];

/** Nothing checks an imported balancer against its cluster, or installs it. */
const IMPORTED_FILE = /^file\/[^/]+\/files\//;

const SORT_EFFECTS: Readonly<Record<string, ChangeEffect>> = {
  machine: 'new machines only',
  [STACK]: 'unknown',
  [SETTINGS]: 'unknown',
};

const OTHER_STATE = 'if the state moves, run `terraform init -migrate-state` first: without it all is created again';

/**
 * Objects, machines, stacks and files that come, go or differ, with the places that do.
 *
 * @param known Changes that say already what happens to a part of an object, or to all of it.
 */
export function objectChanges(
  before: ClusterRecord,
  after: ClusterRecord,
  known: readonly Change[],
): readonly Change[] {
  const bySubject = new Map<string, Change[]>();
  for (const change of known) bySubject.set(change.subject, [...(bySubject.get(change.subject) ?? []), change]);
  const changed = keysOf(before.objects, after.objects)
    .filter((key) => before.objects[key] !== after.objects[key])
    .filter((key) => !SORTS.includes(kindOf(key)) || [before, after].every((record) => isTracked(record, kindOf(key))))
    .filter((key) => !LIBVIRT_SCRIPT.test(key) || Object.hasOwn(before.objects, key));
  // The file of dhctl and the scripts of libvirt repeat what other rows say.
  const isSaid = known.length > 0 || changed.some((key) => kindOf(key) !== FILE);
  const verdictOf = presenceVerdicts(before, after);
  return changed
    .filter((key) => !isSaid || !(key.endsWith('/dhctl/config.yml') || LIBVIRT_SCRIPT.test(key)))
    .flatMap((key): readonly Change[] => {
      const subject = subjectOf(key);
      // The fields of a machine are about its hardware, and its digest is about its config.
      const said = kindOf(key) === 'machine' ? [] : (bySubject.get(subject) ?? []);
      const [was, is] = [before.objects[key], after.objects[key]];
      const effect = SORT_EFFECTS[kindOf(key)] ?? (IMPORTED_FILE.test(key) ? 'unknown' : 'in place');
      const parts = was === undefined || is === undefined ? [] : partsThatDiffer(before, after, key, said);
      const own = after.platform === 'Deckhouse' ? objectVerdict(key, is === undefined) : undefined;
      const verdictAt = ({ property }: Part): Partial<Verdict> | undefined => {
        if (kindOf(key) === SETTINGS && property.startsWith('backend.')) return { note: OTHER_STATE };
        return isWithin(property, 'metadata') ? undefined : own;
      };
      if (parts.length > 0) return parts.map((part) => ({ subject, ...part, effect, ...verdictAt(part) }));
      // A stack differs with its resources, which have rows.
      const isOfResources =
        kindOf(key) === STACK && was !== undefined && is !== undefined && isRecorded(before, after, key);
      if (said.length > 0 || isOfResources) return [];
      if (was === undefined || is === undefined) {
        if (kindOf(key) === 'machine' && was === undefined) {
          return [{ subject, ...presence(was, is), effect, ...(judgeInstalledMachine(after, []) ?? verdictOf(key)) }];
        }
        const note = allowedBy(is === undefined ? before : after, key);
        if (note !== undefined) return [{ subject, ...presence(was, is), effect, note }];
        // The settings come and go with their stack.
        return kindOf(key) === SETTINGS ? [] : [{ subject, ...presence(was, is), effect, ...(own ?? verdictOf(key)) }];
      }
      return [{ subject, effect, ...own, ...(kindOf(key) === 'machine' && judgeMachine(before, after, key)) }];
    });
}

function isRecorded(before: ClusterRecord, after: ClusterRecord, object: string): boolean {
  return [before, after].every((record) => recordedContents(record, object) !== undefined);
}

type Part = Required<Pick<Change, 'property'>> & Pick<Change, 'before' | 'after'>;

/** The places of an object that differ, without those of which a change is known. */
function partsThatDiffer(
  before: ClusterRecord,
  after: ClusterRecord,
  object: string,
  said: readonly Change[],
): readonly Part[] {
  const [from, to] = [before, after].map((record) => recordedContents(record, object));
  if (from === undefined || to === undefined) return [];
  // A value stands either among the fields of a record or in its contents, and two libraries need not agree on where.
  const valueIn = (record: ClusterRecord, contents: Contents, place: string): unknown =>
    Object.hasOwn(contents, place) ? contents[place] : record.fields[`${object} ${place}`]?.value;
  const valuesAt = (place: string): Required<Pick<Change, 'before' | 'after'>> => ({
    before: valueIn(before, from, place),
    after: valueIn(after, to, place),
  });
  const changed = keysOf(from, to).filter((place) => {
    const values = valuesAt(place);
    return !isSameContent(values.before, values.after);
  });
  return (
    changed
      // Something that was empty, or is, says nothing beside what is in it.
      .filter((place) => !changed.some((other) => other !== place && isWithin(other, place)))
      .filter((place) => !said.some(({ property = '' }) => isSaidBy(property, place)))
      .map((property) => {
        const values = valuesAt(property);
        return { property, ...(isDigest(values.before) || isDigest(values.after) ? {} : withoutAbsent(values)) };
      })
  );
}

/** A row about a field of an entry, such as `taints[0].effect`, does not say what else has changed in the list. */
function isSaidBy(property: string, place: string): boolean {
  return property === '' || isWithin(place, property) || property.startsWith(`${place}.`);
}

/** Lists the entries of a machine config that differ, by their paths and names. */
function judgeMachine({ machines: were }: ClusterRecord, after: ClusterRecord, machine: string): Partial<Verdict> {
  const are = after.machines;
  if (were === undefined || are === undefined) return { note: 'the lock is too old to say which files differ' };
  const host = machine.slice(machine.indexOf('/') + 1);
  const of = (entry: string | Readonly<Record<string, string>> | undefined): string | undefined =>
    typeof entry === 'object' ? entry[host] : entry;
  const entries = keysOf(were, are).filter((name) => of(were[name]) !== of(are[name]));
  return judgeInstalledMachine(after, entries) ?? (entries.length === 0 ? {} : { note: entries.join(', ') });
}
