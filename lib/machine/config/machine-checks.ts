import type { IConstruct } from 'constructs';

import type { Finding } from '../../core/errors/finding';
import type { Transpiled } from '../butane/transpiled';
import { ACCESS } from '../codes/access';
import { MACHINE } from '../codes/machine';
import type { MachineEntries } from '../entries/entries';
import { ownersOf } from '../entries/entries-config';
import type { EntryKind } from '../entries/entry';
import { partsOf } from '../entries/path-space';
import type { MachineOutput, Shown } from './machine-output';
import type { Found } from './place-checks';
import { checkPlaces } from './place-checks';
import type { MachinePlatform } from './platform';
import { PLATFORM_LIMITS, sizeFor } from './platform';

/** Checks a machine's config as a whole, after all parts have been added. */
export function checkMachineConfig(
  scope: IConstruct,
  entries: MachineEntries,
  output: MachineOutput,
  platform: MachinePlatform | undefined,
  pointer: string | undefined,
): readonly Finding[] {
  const configs = output.shown();
  const own = pointer === undefined ? configs.at(-1)?.transpiled.json : output.pointerIgnition().toString();
  const found = [
    ...transpilerFindings(configs, () => output.shownFlat(entries)),
    ...(pointer === undefined ? [] : pointerFindings(output.shownPointer())),
    ...userFindings(entries),
    ...ownerFindings(entries),
    ...checkPlaces(entries),
    ...sizeFindings(own ?? '', platform),
  ];
  return found.map(([type, details]) => ({ type, scope, details }));
}

/**
 * The transpiler's own findings. If any layer is rejected, only the layers' findings are reported. Problems that arise
 * from combining parts cannot be seen in a single layer.
 */
function transpilerFindings(configs: readonly Shown[], flat: () => Shown): readonly Found[] {
  const layers = configs.slice(0, -1);
  const isFatal = ({ transpiled }: Shown): boolean => transpiled.report.isFatal;
  const found = (layers.some(isFatal) ? layers : configs).flatMap(collectReportProblems);
  return layers.length === 0 || configs.some(isFatal)
    ? found
    : [...found, ...excludeKnown(collectReportProblems(flat()), found)];
}

/** The pointer config is rejected if the specification does not support the URL scheme yet. */
function pointerFindings({ report }: Transpiled): readonly Found[] {
  return report.entries
    .filter(({ level, type }) => level !== 'note' || type.level === 'error')
    .map(({ type, message }): Found => [type, { message, property: 'pointer' }]);
}

/** The findings that are not in `others`. Paths are ignored, because they refer to different configs. */
function excludeKnown(findings: readonly Found[], others: readonly Found[]): readonly Found[] {
  const idOf = ([{ code }, { message }]: Found): string => `${code} ${message}`;
  const known = new Set(others.map(idOf));
  return findings.filter((finding) => !known.has(idOf(finding)));
}

function collectReportProblems({ entries, transpiled }: Shown): readonly Found[] {
  return transpiled.report.entries
    .filter(({ level, type }) => level !== 'note' || type.level === 'error')
    .map(({ type, message, path }): Found => {
      const place = describeSubject(entries, path);
      const property = path === '' ? {} : { property: path };
      return [type, { message: place === undefined ? message : `${place}: ${message}`, ...property }];
    });
}

/** Describes the subject of a report entry in terms of the user's program, because report paths refer to the generated config. */
function describeSubject(entries: MachineEntries, path: string): string | undefined {
  const [, kind = '', index = ''] = /^\$\.(?:storage|systemd|passwd)\.(\w+)\.(\d+)/.exec(path) ?? [];
  const entry = entries.ofKind(kind as EntryKind)[Number(index)];
  return entry === undefined || index === '' ? undefined : `${entry.key} of the part ${partsOf(entry)}`;
}

// Users that already exist in the images and have their own way to log in.
const OWN_WAY_IN = ['root', 'core'];

function userFindings(entries: MachineEntries): readonly Found[] {
  return entries.ofKind('users').flatMap(({ key, value }) => {
    const { groups, ssh_authorized_keys, ssh_authorized_keys_local, password_hash } = value;
    const found: Found[] = [];
    const isIn = [ssh_authorized_keys, ssh_authorized_keys_local, password_hash].some((way) => way !== undefined);
    const isPerson = value.system !== true && value.should_exist !== false && !OWN_WAY_IN.includes(key);
    const property = `user ${key}`;
    if (isPerson && !isIn)
      found.push([ACCESS.noWayIn, { message: 'the user has neither an SSH key nor a password', property }]);
    if (Array.isArray(groups) && groups.includes('docker')) {
      found.push([ACCESS.dockerGroup, { message: 'the user can become root through dockerd', property }]);
    }
    return found;
  });
}

function ownerFindings(entries: MachineEntries): readonly Found[] {
  const users = new Set(['root', ...entries.ofKind('users').map(({ key }) => key)]);
  const groups = new Set(['root', ...users, ...entries.ofKind('groups').map(({ key }) => key)]);
  return ownersOf(entries)
    .filter(({ field, name }) => !(field === 'user' ? users : groups).has(name))
    .map(({ field, name, path }) => [
      ACCESS.unknownOwner,
      { message: `no part creates the ${field} ${name}`, property: `path ${path}`, given: name },
    ]);
}

/** A secret is measured by its placeholder, because its length is unknown until it is resolved. */
function sizeFindings(text: string, platform: MachinePlatform | undefined): readonly Found[] {
  const limit = platform && PLATFORM_LIMITS[platform];
  if (limit === undefined) return [];
  const size = sizeFor(limit, text);
  if (size <= limit.bytes) return [];
  const form = limit.base64 ? ' of base64' : '';
  const details = {
    message: limit.hard ? `the config is too large for ${platform}` : `${platform} reads a config of this size slowly`,
    given: `${size} bytes${form}`,
    allowed: `${limit.bytes} bytes${form}`,
  };
  return [[limit.hard ? MACHINE.tooLarge : MACHINE.slowToRead, details]];
}
