import { guidProblem } from '../../syntax/guid';
import {
  filesystemLabelProblem,
  formatProblem,
  partitionLabelProblem,
  SHARED_FOLDER,
  shareTagProblem,
} from '../../syntax/labels';
import type { ConfigObject } from '../../value';
import { isTrue, numberOf, objectOf, objectsOf, stringValueOf, textsOf } from '../../value';
import type { Check, CheckContext } from '../check-context';
import * as rules from '../rules-of-disks';
import { findOverlap } from './overlap';
import { addPathProblem } from './paths';

const RAID_LEVELS = new Set(
  ['linear', 'stripe', 'mirror'].concat([0, 1, 4, 5, 6, 10].flatMap((level) => [`raid${level}`, String(level)])),
);
const WITHOUT_SPARES = new Set(['linear', 'raid0', '0', 'stripe']);

/** Checks a disk, including conflicts between its partitions. */
export const disk: Check<ConfigObject> = (object, context) => {
  const device = stringValueOf(object, 'device') ?? '';
  if (device === '') return context.add(rules.DEVICE_REQUIRED, ['device']);
  addPathProblem(context, ['device'], device);
  const partitions = objectsOf(object, 'partitions');
  const number = (partition: ConfigObject): number | bigint => numberOf(partition, 'number') ?? 0;
  const repeated = secondOfTwo(
    partitions.map((p) => (number(p) === 0 ? undefined : String(number(p)))),
    true,
  );
  if (repeated >= 0) context.add(rules.NUMBERS_COLLIDE, ['partitions', repeated]);
  const overlapping = findOverlap(partitions);
  if (overlapping >= 0) context.add(rules.PARTITIONS_OVERLAP, ['partitions', overlapping]);
  const labelled = secondOfTwo(
    partitions.map((p) => stringValueOf(p, 'label')),
    false,
  );
  if (labelled >= 0) context.add(rules.LABEL_TWICE, ['partitions', labelled]);
  // Ignition 2.27 dropped this rule. Hosts with an older release still apply it to the specs that they support.
  const isFloating = context.spec < 7 && partitions.some((p) => number(p) === 0);
  if (isFloating && partitions.some((p) => p.should_exist === false)) {
    context.add(rules.ABSENT_BESIDE_NEXT_FREE, ['partitions']);
  }
};

/**
 * The index of the second occurrence of a key; -1 if there are no duplicates.
 *
 * @param byFirst If several keys repeat: true picks the key that occurs first, false the key that repeats first.
 */
function secondOfTwo(keys: readonly (string | undefined)[], byFirst: boolean): number {
  const places = new Map<string, { readonly first: number; second: number }>();
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i];
    if (key === undefined) continue;
    const known = places.get(key);
    if (known === undefined) places.set(key, { first: i, second: -1 });
    else if (!byFirst) return i;
    else if (known.second < 0) known.second = i;
  }
  // A Map iterates in insertion order.
  for (const { second } of places.values()) if (second >= 0) return second;
  return -1;
}

/** Checks a partition. */
export const partition: Check<ConfigObject> = (object, context) => {
  const label = stringValueOf(object, 'label');
  const guids = [stringValueOf(object, 'guid'), stringValueOf(object, 'type_guid')] as const;
  const hasMore =
    label !== undefined ||
    guids.some((g) => g !== undefined && g !== '') ||
    'start_mib' in object ||
    'size_mib' in object;
  if (object.should_exist === false && hasMore) context.add(rules.ABSENT_WITH_OTHERS);
  if ((numberOf(object, 'number') ?? 0) === 0 && label === undefined) context.add(rules.LABEL_OR_NUMBER);
  const labelProblem = label === undefined ? undefined : partitionLabelProblem(label);
  context.addProblem(labelProblem, ['label'], rules.PARTITION_LABEL_TOO_LONG, rules.PARTITION_LABEL_COLON);
  context.addProblem(guidProblem(guids[0] ?? ''), ['guid'], rules.BAD_GUID);
  context.addProblem(guidProblem(guids[1] ?? ''), ['type_guid'], rules.BAD_GUID);
};

/** Checks a filesystem. */
export const filesystem: Check<ConfigObject> = (object, context) => {
  const path = stringValueOf(object, 'path') ?? '';
  if (path !== '') addPathProblem(context, ['path'], path);
  const device = stringValueOf(object, 'device') ?? '';
  const format = stringValueOf(object, 'format') ?? '';
  const isShare = context.spec >= 7 && format === SHARED_FOLDER;
  if (isShare)
    context.addProblem(shareTagProblem(device), ['device'], rules.SHARE_WITHOUT_TAG, rules.SHARE_TAG_TOO_LONG);
  else addPathProblem(context, ['device'], device);
  const label = stringValueOf(object, 'label') ?? '';
  const hasMore =
    path !== '' ||
    label !== '' ||
    (stringValueOf(object, 'uuid') ?? '') !== '' ||
    isTrue(object, 'wipe_filesystem') ||
    textsOf(object, 'mount_options').length > 0 ||
    textsOf(object, 'options').length > 0;
  if (format !== '') context.addProblem(formatProblem(format, context.version), ['format'], rules.BAD_FORMAT);
  else if (hasMore) context.add(rules.FORMAT_REQUIRED, ['format']);
  const labelProblem = filesystemLabelProblem(label, format);
  context.addProblem(labelProblem, ['label'], rules.LABEL_NEEDS_FORMAT, ...rules.FILESYSTEM_LABELS);
  if (isShare) checkShare(object, context);
};

/** A folder shared by the hypervisor takes none of the options for creating a filesystem. */
function checkShare(object: ConfigObject, context: CheckContext): void {
  const cannot = (field: string, what: string): void =>
    context.add(rules.SHARE_IS_NOT_MADE, [field], `${what} cannot be set for non-block-device filesystems`);
  if ((stringValueOf(object, 'label') ?? '') !== '') context.add(rules.SHARE_WITH_LABEL, ['label']);
  if ((stringValueOf(object, 'uuid') ?? '') !== '') cannot('uuid', 'filesystem uuid');
  if (isTrue(object, 'wipe_filesystem')) cannot('wipe_filesystem', 'wipeFilesystem');
  if (textsOf(object, 'options').length > 0) cannot('options', 'filesystem options (mkfs)');
}

/** Checks for conflicts between filesystems and disks. */
export const filesystemsOfStorage: Check<ConfigObject> = (storage, context) => {
  const disks = new Map(objectsOf(storage, 'disks').map((entry) => [stringValueOf(entry, 'device') ?? '', entry]));
  if (disks.size === 0) return;
  objectsOf(storage, 'filesystems').forEach((entry, i) => {
    const its = disks.get(stringValueOf(entry, 'device') ?? '');
    if (its === undefined) return;
    const at = ['filesystems', i, 'device'];
    if (objectsOf(its, 'partitions').length > 0) context.add(rules.OVERWRITES_PARTITIONS, at);
    else if (!isTrue(entry, 'wipe_filesystem') && isTrue(its, 'wipe_table')) context.add(rules.IMPLICIT_WIPE, at);
  });
};

/** Checks a software RAID. */
export const raid: Check<ConfigObject> = (object, context) => {
  const level = stringValueOf(object, 'level') ?? '';
  const spares = numberOf(object, 'spares') ?? 0;
  if (level === '' && context.spec >= 3) context.add(rules.RAID_LEVEL_REQUIRED, ['level']);
  else if (!RAID_LEVELS.has(level)) context.add(rules.BAD_RAID_LEVEL, ['level']);
  else if (WITHOUT_SPARES.has(level) && spares !== 0) context.add(rules.SPARES_UNSUPPORTED, ['level']);
  const devices = textsOf(object, 'devices');
  if (devices.length === 0) context.add(rules.RAID_DEVICES_REQUIRED, ['devices']);
  devices.forEach((device, i) => addPathProblem(context, ['devices', i], device));
};

/** Whether Clevis unlocks a volume. */
export function hasClevis(luks: ConfigObject): boolean {
  const clevis = objectOf(luks, 'clevis');
  return (stringValueOf(objectOf(clevis, 'custom'), 'pin') ?? '') !== '' || hasOtherClevis(clevis);
}

/** Whether Clevis unlocks a volume with anything other than a custom config. */
export function hasOtherClevis(clevis: ConfigObject | undefined): boolean {
  return objectsOf(clevis, 'tang').length > 0 || isTrue(clevis, 'tpm2') || (numberOf(clevis, 'threshold') ?? 0) !== 0;
}
