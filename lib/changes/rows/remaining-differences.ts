import { withoutAbsent } from '../../core/schema/fields-at';
import type { ChangeEffect } from '../change';
import type { Verdict } from '../compare/field-effects';
import type { Comparison, Records } from '../compare/platform-rules';
import { firstResult } from '../compare/platform-rules';
import type { ClusterRecord } from '../lock/cluster-record';
import type { ChangedValue, Contents } from '../lock/contents';
import {
  diffContents,
  isDigest,
  isSameOrItsDigest,
  isWithin,
  keepInnermostPaths,
  recordedContents,
} from '../lock/contents';
import { keysOfBoth, kindOf, nameOf } from '../lock/object-keys';
import { imagesKey } from '../lock/shown-values';
import { FILE, isTracked, MACHINE, RESOURCE, SETTINGS, STACK } from '../lock/tracked-fields';
import type { DraftRow } from '../target';
import { presence, startObjectRow } from '../target';
import { addedOrRemovedMachineEffect, editedMachineConfigRow } from './machine-configs';

/** Kinds that a record has only if it lists them as tracked. */
const OPTIONAL_KINDS = [STACK, SETTINGS, RESOURCE, FILE];

/** Nothing installs an imported balancer configuration, or checks it against its cluster. */
const IMPORTED_FILE = /^file\/[^/]+\/files\//;

const DEFAULT_EFFECTS: Readonly<Record<string, ChangeEffect>> = {
  [MACHINE]: 'new machines only',
  [STACK]: 'unknown',
  [SETTINGS]: 'unknown',
};

/**
 * Rows for the objects, machine configs, stacks and files that are added, removed or edited.
 *
 * @param reported Earlier rows. What they cover is left out.
 */
export function diffObjectContents(comparison: Comparison, reported: readonly DraftRow[]): readonly DraftRow[] {
  const { before, after, platforms } = comparison;
  const reportedByKey = new Map<string, DraftRow[]>();
  for (const row of reported) {
    const { type, name } = row.target;
    // The fields of a machine describe its hardware, and its digest describes its config.
    if (type === 'object' && kindOf(name) !== MACHINE)
      reportedByKey.set(name, [...(reportedByKey.get(name) ?? []), row]);
  }
  const isRecordedInBoth = (kind: string): boolean =>
    !OPTIONAL_KINDS.includes(kind) || (isTracked(before, kind) === true && isTracked(after, kind) === true);
  const changed = keysOfBoth(before.objects, after.objects).filter(
    (key) => before.objects[key] !== after.objects[key] && isRecordedInBoth(kindOf(key)),
  );
  const hasOtherRows = reported.length > 0 || changed.some((key) => kindOf(key) !== FILE);
  return changed
    .filter((key) => !platforms.some((platform) => platform.hidesFile?.(key, hasOtherRows, comparison)))
    .flatMap((key) => {
      const rows = reportedByKey.get(key) ?? [];
      const isEdited = before.objects[key] !== undefined && after.objects[key] !== undefined;
      if (isEdited) return diffEditedObject(comparison, key, rows);
      // Terraform settings are added and removed with their stack.
      return rows.length > 0 || kindOf(key) === SETTINGS ? [] : [addedOrRemovedRow(comparison, key)];
    });
}

function defaultEffect(key: string): ChangeEffect {
  return DEFAULT_EFFECTS[kindOf(key)] ?? (IMPORTED_FILE.test(key) ? 'unknown' : 'in place');
}

function addedOrRemovedRow(comparison: Comparison, key: string): DraftRow {
  const { before, after, platforms } = comparison;
  const verdict =
    firstResult(platforms, (platform) => platform.presenceEffect?.(key, comparison)) ??
    (kindOf(key) === MACHINE ? addedOrRemovedMachineEffect(comparison, nameOf(key)) : undefined);
  const values = presence(before.objects[key], after.objects[key]);
  return { ...startObjectRow(key), ...values, effect: defaultEffect(key), ...verdict };
}

function diffEditedObject(comparison: Comparison, key: string, reported: readonly DraftRow[]): readonly DraftRow[] {
  const verdictAt = (property?: string): Verdict => ({
    effect: defaultEffect(key),
    ...firstResult(comparison.platforms, (platform) => platform.editEffect?.(key, property, comparison)),
  });
  const properties = diffProperties(comparison, key);
  const rows = (properties ?? [])
    .filter(({ property }) => !reported.some((row) => covers(row, property)))
    .map((changed) => ({ ...startObjectRow(key), ...changed, ...verdictAt(changed.property) }));
  // If a stack differs only in its resources, the rows of those resources are enough.
  if (rows.length > 0 || reported.length > 0 || (kindOf(key) === STACK && properties !== undefined)) return rows;
  if (kindOf(key) === MACHINE) return [editedMachineConfigRow(comparison, key, verdictAt())];
  return [{ ...startObjectRow(key), ...verdictAt() }];
}

type ChangedProperty = Required<Pick<DraftRow, 'property'>> & Pick<DraftRow, 'before' | 'after'>;

/** The properties of an object that differ. Undefined if one of the records does not have its contents. */
function diffProperties({ before, after }: Records, key: string): readonly ChangedProperty[] | undefined {
  const from = recordedContents(before, key);
  const to = recordedContents(after, key);
  if (from === undefined || to === undefined) return undefined;
  // A record stores a value either in its fields or in its contents, depending on the release that wrote it.
  const withFields = ({ fields }: ClusterRecord, contents: Contents): Contents => ({
    ...Object.fromEntries(keysOfBoth(from, to).map((property) => [property, fields[`${key} ${property}`]?.value])),
    ...contents,
  });
  return keepInnermostPaths(diffContents(withFields(before, from), withFields(after, to), isSameOrItsDigest)).flatMap(
    (changed) =>
      isDigest(changed.before) || isDigest(changed.after)
        ? diffDigests(changed, { before, after })
        : withoutAbsent(changed),
  );
}

/** Of the values behind a digest, only container images can be shown. */
function diffDigests({ property, ...digests }: ChangedValue, { before, after }: Records): readonly ChangedProperty[] {
  const from = before.images?.[imagesKey(property, digests.before)];
  const to = after.images?.[imagesKey(property, digests.after)];
  if (from === undefined || to === undefined) return [{ property }];
  const images = diffContents(from.images, to.images).map((changed) => withoutAbsent(changed));
  return images.length > 0 && from.rest === to.rest ? images : [{ property }, ...images];
}

/** A row about a field of a list entry, such as `taints[0].effect`, does not cover the rest of the list. */
function covers(row: DraftRow, property: string): boolean {
  const { property: reported = '' } = row;
  return reported === '' || isWithin(property, reported) || reported.startsWith(`${property}.`);
}
