import type { ButaneConfig, ButaneFile } from '../butane/config';
import { hasUndeliveredNetwork } from '../cloud-init/netplan';
import { INSTALLER } from '../codes/installer';
import type { MachineOs } from '../config/machine-os';
import type { Found } from '../config/place-checks';
import type { MachineEntries } from '../entries/entries';
import { unsupportedDisks } from './disks';
import { BASE64_URL } from './installer-script';

const SUPPORTED: Readonly<Record<string, readonly string[] | undefined>> = {
  storage: ['files', 'directories', 'links', 'disks', 'filesystems'],
  passwd: ['users', 'groups'],
  systemd: ['units'],
};

/** A wrong setting there would cut the connection over which the installer runs. */
const NETWORK_FILE = /^\/etc\/(?:systemd\/network|NetworkManager|netplan|network)\//;

/** Reports everything in a machine config that the installer cannot deliver. */
export function validateForInstaller(config: ButaneConfig, entries: MachineEntries, os: MachineOs): readonly Found[] {
  const { variant: _variant, version: _version, ...sections } = config;
  const { files = [], links = [] } = config.storage ?? {};
  const { users = [], groups = [] } = config.passwd ?? {};
  const problems: readonly (readonly [property: string, what: string])[] = [
    ...Object.entries(sections).flatMap(([section, entries]) =>
      Object.keys(entries as object)
        .filter((key) => SUPPORTED[section]?.includes(key) !== true)
        .map((key) => [`${section}.${key}`, `${section}.${key}`] as const),
    ),
    ...files.flatMap((file) => unsupportedInFile(file).map((what) => [`path ${file.path}`, what] as const)),
    ...links.filter(({ hard }) => hard === true).map(({ path }) => [`path ${path}`, 'a hard link'] as const),
    ...unsupportedDisks(config).map(([device, what]) => [`device ${device}`, what] as const),
    ...users
      .filter((user) => user.ssh_authorized_keys_local !== undefined)
      .map(({ name }) => [`user ${name}`, 'SSH keys from `ssh_authorized_keys_local`'] as const),
    ...groups
      .filter((group) => group.password_hash !== undefined)
      .map(({ name }) => [`group ${name}`, 'the password of a group'] as const),
    ...(hasUndeliveredNetwork(entries) ? [['parts', 'the network'] as const] : []),
  ];
  return problems.map(([property, what]) => [
    INSTALLER.notDeliverable,
    { message: `the installer for ${os.toString()} cannot set up ${what}`, property },
  ]);
}

function unsupportedInFile({ path, append, contents }: ButaneFile): readonly string[] {
  const { source, local, verification, compression, http_headers: headers } = contents ?? {};
  const isDownload = source !== undefined && !source.startsWith(BASE64_URL);
  return [
    NETWORK_FILE.test(path) && 'the network',
    append !== undefined && 'text that is appended to a file',
    local !== undefined && 'a file from `local`',
    (compression ?? '') !== '' && 'compressed contents',
    headers !== undefined && 'a download with headers',
    isDownload && !/^https?:/.test(source) && 'a download that is not HTTP or HTTPS',
    isDownload && verification?.hash === undefined && 'a download without a checksum',
  ].filter((what) => what !== false);
}
