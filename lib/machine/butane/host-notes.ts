import { escapePath } from '../../systemd/escape';
import type { Path } from '../report/path';
import type { FoundInText } from '../report/report-of';
import type { ReportRule } from '../report/rule';
import type { Dialect } from '../schema/versions';
import { isExperimental } from '../schema/versions';
import type { ConfigObject } from '../value';
import { isEmptyValue, objectOf, objectsOf, stringValueOf } from '../value';
import { hasLuksMethod } from './check-boot-device';
import { fatalNote, note } from './notes';

const MOUNT_NAME = fatalNote(
  'KV5257',
  'systemd refuses a mount whose unit is not named after its path',
  'The name of a mount unit must be its path, escaped with systemd-escape --path. With any other name the unit is not loaded.',
  'name the unit after Where=',
);
const NOTHING_ENCRYPTED = fatalNote(
  'KV5258',
  'nothing is encrypted, because no unlock method is set',
  'Butane makes a LUKS device only when tang, tpm2 or cex is set. Since fcos 1.7.0 it is an error.',
  'set tpm2, tang or cex',
);
const OLD_OEM_PATH = fatalNote(
  'KV5259',
  'nothing can be written here: the path is in the read-only /usr',
  'The OEM partition of Flatcar is mounted at /oem. The first boot fails if a file is written below the old path.',
  'write /oem in place of /usr/share/oem',
);

const EXPERIMENTAL = note(
  'KV5260',
  'this version is experimental: it may change with any release of butane',
  'Ignition reads an experimental spec only until the spec is finished. An image with an older or a newer Ignition than ' +
    'the matching one does not boot with the config.',
  'use a stable version as soon as it has what you need, and keep the image and its config together until then',
);

const OEM = /^\/usr\/share\/oem(?:\/|$)/;

/** Returns notes about settings that Butane accepts but the host ignores. */
export function findHostNotes(config: ConfigObject, dialect: Dialect): readonly FoundInText[] {
  const { variant, minor } = dialect;
  const found: FoundInText[] = [];
  const say = (rule: ReportRule, path: Path, message = rule.message): void => {
    found.push({ rule, path, message });
  };
  if (isExperimental(dialect)) say(EXPERIMENTAL, ['version']);
  objectsOf(objectOf(config, 'systemd'), 'units').forEach((unit, i) => {
    const named = mountName(unit);
    if (named !== undefined) say(MOUNT_NAME, ['systemd', 'units', i, 'name'], `${MOUNT_NAME.message}: ${named}`);
  });
  const luks = objectOf(objectOf(config, 'boot_device'), 'luks');
  if (variant === 'fcos' && minor < 7 && luks !== undefined && !isEmptyValue(luks) && !hasLuksMethod(luks)) {
    say(NOTHING_ENCRYPTED, ['boot_device', 'luks']);
  }
  if (variant === 'flatcar') {
    for (const kind of ['files', 'directories', 'links', 'filesystems']) {
      objectsOf(objectOf(config, 'storage'), kind).forEach((entry, i) => {
        if (OEM.test(stringValueOf(entry, 'path') ?? '')) say(OLD_OEM_PATH, ['storage', kind, i, 'path']);
      });
    }
  }
  return found;
}

/** The name that a mount unit must have, if its actual name differs. */
function mountName(unit: ConfigObject): string | undefined {
  const [, name, type] = /^(.*)(\.(?:auto)?mount)$/s.exec(stringValueOf(unit, 'name') ?? '') ?? [];
  const where = /^[ \t]*Where[ \t]*=(.*)$/m.exec(stringValueOf(unit, 'contents') ?? '')?.[1]?.trim();
  // Specifiers are only known on the host.
  if (name === undefined || where === undefined || !where.startsWith('/') || where.includes('%')) return undefined;
  const right = escapePath(where);
  return right === name ? undefined : `${right}${type}`;
}
