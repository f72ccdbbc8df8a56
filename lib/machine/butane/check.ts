import type { CheckContext } from '../ignition/check-context';
import { decimalModeWarning } from '../syntax/mode';
import { isQuadletName, templateOfQuadlet } from '../syntax/quadlet-name';
import type { DialectField, DialectStruct } from '../schema/dialect-struct';
import type { Path } from '../report/path';
import type { ReportRule } from '../report/rule';
import type { Dialect } from '../schema/versions';
import type { ConfigObject, Value } from '../value';
import { isEmptyValue, isTrue, numberOf, objectOf, objectsOf, stringValueOf, textsOf } from '../value';
import * as boot from './check-boot-device';
import * as rules from './rules';

type Check = (object: ConfigObject, context: CheckContext, dialect: Dialect) => void;

const BOOT_DISK = '/dev/disk/by-id/coreos-boot-disk';
const MOUNTABLE = /^\/(etc|var)(\/|$)/;

const resource: Check = (object, context) => {
  const given = ['local', 'inline', 'source'].filter((name) => object[name] !== undefined);
  if (given.length > 1) context.add(rules.TOO_MANY_SOURCES, [given[given.length - 1]!]);
};

const fileContents: Check = (object, context) => {
  if (object.inline !== undefined && object.source !== undefined) context.add(rules.TOO_MANY_SOURCES, ['inline']);
};

const mode =
  (kind: 'file' | 'directory'): Check =>
  (object, context) => {
    const value = numberOf(object, 'mode');
    if (value === undefined) return;
    if (decimalModeWarning(Number(value), kind) !== undefined) context.add(rules.DECIMAL_MODE, ['mode']);
  };

const unitText: Check = (object, context) => {
  if (object.contents !== undefined && object.contents_local !== undefined) {
    context.add(rules.TOO_MANY_UNIT_SOURCES, ['contents_local']);
  }
};

const quadlet: Check = (object, context, dialect) => {
  const name = stringValueOf(object, 'name') ?? '';
  if (!isQuadletName(name)) return context.add(rules.QUADLET_EXTENSION, ['name']);
  if (templateOfQuadlet(name) === undefined) return unitText(object, context, dialect);
  for (const field of ['contents', 'contents_local']) {
    if (object[field] !== undefined) context.add(rules.INSTANCE_WITH_CONTENTS, [field]);
  }
};

const filesystem: Check = (object, context) => {
  if (!isTrue(object, 'with_mount_unit')) return;
  const format = stringValueOf(object, 'format') ?? '';
  const hasPath = (stringValueOf(object, 'path') ?? '') !== '';
  // Specs without swap support check the path and the format separately.
  const isApart = context.spec < 3;
  if (isApart && !hasPath) context.add(rules.MOUNT_WITHOUT_PATH, ['path']);
  if (format === '') context.add(rules.MOUNT_WITHOUT_FORMAT, ['format']);
  else if (!isApart && !hasPath && format !== 'swap') context.add(rules.MOUNT_WITHOUT_PATH, ['path']);
};

const tree: Check = (object, context) => {
  if ((stringValueOf(object, 'local') ?? '') === '') context.add(rules.TREE_WITHOUT_LOCAL);
};

const grubUser: Check = (object, context) => {
  if ((stringValueOf(object, 'name') ?? '') === '') context.add(rules.GRUB_NAME, ['name']);
  if ((stringValueOf(object, 'password_hash') ?? '') === '') context.add(rules.GRUB_PASSWORD, ['password_hash']);
};

/** Checks the Fedora CoreOS requirements for a whole config, since 1.6.0. */
const config: Check = (root, context, { variant, minor }) => {
  if (variant !== 'fcos' || minor < 6) return;
  const storage = objectOf(root, 'storage');
  const mirrors = new Set(textsOf(objectOf(objectOf(root, 'boot_device'), 'mirror'), 'devices'));
  objectsOf(storage, 'disks').forEach((disk, i) => {
    const device = stringValueOf(disk, 'device') ?? '';
    if (device === BOOT_DISK || isTrue(disk, 'wipe_table') || mirrors.has(device)) return;
    objectsOf(disk, 'partitions').forEach((partition, j) => {
      if ((numberOf(partition, 'number') ?? 0) !== 0 || partition.label === undefined) return;
      context.add(rules.REUSE_BY_LABEL, ['storage', 'disks', i, 'partitions', j, 'number']);
    });
  });
  objectsOf(storage, 'filesystems').forEach((entry, i) => {
    const path = stringValueOf(entry, 'path');
    if (path === undefined || MOUNTABLE.test(path) || !isTrue(entry, 'with_mount_unit')) return;
    context.add(rules.MOUNT_ELSEWHERE, ['storage', 'filesystems', i, 'path']);
  });
};

const CHECKS = new Map<string, Check>(
  Object.entries({
    Config: config,
    Resource: resource,
    FileContents: fileContents,
    Directory: mode('directory'),
    File: mode('file'),
    Unit: unitText,
    Dropin: unitText,
    Quadlet: quadlet,
    Filesystem: filesystem,
    Tree: tree,
    GrubUser: grubUser,
    BootDevice: boot.checkBootDevice,
    BootDeviceLuks: boot.checkBootDeviceLuks,
    BootDeviceMirror: boot.checkBootDeviceMirror,
  }),
);

/**
 * Checks the source against Butane's rules.
 *
 * @param lookAtChild Checks each resource at the context's current path, because a resource may itself be a config.
 */
export function checkSource(
  root: ConfigObject,
  struct: DialectStruct,
  dialect: Dialect,
  context: CheckContext,
  lookAtChild: (resource: ConfigObject) => void,
): void {
  const visit = (object: ConfigObject, its: DialectStruct): void => {
    CHECKS.get(its.name)?.(object, context, dialect);
    if (its.name === 'Resource') lookAtChild(object);
    for (const field of its.fields) {
      const value = object[field.name];
      if (value !== undefined && field.struct !== undefined) inside(value, field, field.struct);
    }
  };
  const inside = (value: Value, field: DialectField, its: DialectStruct): void => {
    context.path.push(field.name);
    if (field.list === undefined) visit(value as ConfigObject, its);
    else {
      (value as readonly ConfigObject[]).forEach((entry, i) => {
        context.path.push(i);
        visit(entry, its);
        context.path.pop();
      });
    }
    context.path.pop();
  };
  visit(root, struct);
}

// The partitions that the image creates itself, by number.
const RESERVED: Readonly<Record<string, number>> = {
  'BIOS-BOOT': 1,
  'PowerPC-PReP-boot': 1,
  'EFI-SYSTEM': 2,
  boot: 3,
  root: 4,
};
const LEAST_ROOT_MIB = 8192;

/** Checks the Fedora CoreOS partitions, including those that Butane generates. */
export function checkPartitions(root: ConfigObject, { variant, minor }: Dialect, context: CheckContext): void {
  if (variant !== 'fcos') return;
  objectsOf(objectOf(root, 'storage'), 'disks').forEach((disk, i) => {
    const partitions = objectsOf(disk, 'partitions');
    let floating: number | undefined;
    partitions.forEach((partition, j) => {
      const label = stringValueOf(partition, 'label');
      if (label === undefined) return;
      const at = ['storage', 'disks', i, 'partitions', j];
      if (label === 'root' && minor >= 3) {
        const size = numberOf(partition, 'size_mib') ?? 0;
        floating ??= partitions.filter((its) => (numberOf(its, 'start_mib') ?? 0) === 0).length;
        const others = floating - ((numberOf(partition, 'start_mib') ?? 0) === 0 ? 1 : 0);
        if (size === 0) {
          if (others > 0) context.add(rules.ROOT_CONSTRAINED, [...at, 'label']);
        } else if (size < LEAST_ROOT_MIB) context.add(rules.ROOT_TOO_SMALL, [...at, 'size_mib']);
      }
      const reserved = Object.hasOwn(RESERVED, label) ? RESERVED[label] : undefined;
      if (isTrue(disk, 'wipe_table') || reserved === undefined) return;
      if ((numberOf(partition, 'number') ?? 0) !== reserved) context.add(rules.RESERVED_LABEL, [...at, 'label']);
    });
  });
}

/** A field of the common schema that a variant does not support. */
interface Unsupported {
  readonly variant: Dialect['variant'];
  /** The minor versions that do not support the field. */
  readonly versions?: readonly number[];
  readonly path: readonly string[];
  readonly rule: ReportRule;
  /** The message, if the rule has several. */
  readonly message?: string;
}

const notOnFiot = (path: readonly string[], what: string): Unsupported => {
  return {
    variant: 'fiot',
    path,
    rule: rules.SECTION_UNSUPPORTED,
    message: `${what} is not supported in this spec version`,
  };
};

const UNSUPPORTED: readonly Unsupported[] = [
  { variant: 'flatcar', versions: [0, 1], path: ['storage', 'luks', 'clevis'], rule: rules.CLEVIS_UNSUPPORTED },
  { variant: 'flatcar', versions: [2], path: ['storage', 'luks', 'cex'], rule: rules.CEX_UNSUPPORTED },
  notOnFiot(['kernel_arguments'], 'kernel argument customization'),
  notOnFiot(['storage', 'disks'], 'disk customization'),
  notOnFiot(['storage', 'filesystems'], 'filesystem customization'),
  notOnFiot(['storage', 'luks'], 'luks'),
  notOnFiot(['storage', 'raid'], 'raid'),
];

/** Checks for fields that the variant does not support. */
export function checkVariant(root: ConfigObject, { variant, minor }: Dialect, context: CheckContext): void {
  for (const { path, rule, message, ...its } of UNSUPPORTED) {
    if (its.variant !== variant || its.versions?.includes(minor) === false) continue;
    for (const at of placesOf(root, path)) context.add(rule, at, message);
  }
}

/** The paths at which a field is set, across all entries of the enclosing lists. */
function placesOf(value: Value | undefined, [step, ...below]: readonly string[], at: Path = []): readonly Path[] {
  if (step === undefined) return isEmptyValue(value) ? [] : [at];
  if (Array.isArray(value)) {
    return (value as readonly Value[]).flatMap((entry, i) => placesOf(entry, [step, ...below], [...at, i]));
  }
  return value === undefined ? [] : placesOf((value as ConfigObject)[step], below, [...at, step]);
}
