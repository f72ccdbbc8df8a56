import type { ButaneConfig, ButaneFile, ButaneFilesystem, ButaneOwner, ButaneResource } from 'kvorum/machine';

export const resources: readonly ButaneResource[] = [
  { inline: 'x' },
  { local: 'x' },
  { source: 'https://example.org/x' },
  // @ts-expect-error two sources
  { inline: 'x', source: 'https://example.org/x' },
  // @ts-expect-error no source
  { compression: 'gzip' },
];

const device = '/dev/disk/by-label/a';
export const filesystems: readonly ButaneFilesystem[] = [
  { device, format: 'swap' },
  // @ts-expect-error swap is not mounted
  { device, format: 'swap', path: '/var/a' },
  // @ts-expect-error an unknown format
  { device, format: 'ntfs' },
];

export const owners: readonly ButaneOwner[] = [
  { id: 0 },
  { name: 'root' },
  // @ts-expect-error both an ID and a name
  { id: 0, name: 'root' },
];

const grub = { users: [{ name: 'admin', password_hash: 'grub.pbkdf2.sha512.10000.AA' }] };
export const configs: readonly ButaneConfig[] = [
  { variant: 'fcos', version: '1.5.0', grub },
  { variant: 'flatcar', version: '1.1.0' },
  // @ts-expect-error only Fedora CoreOS configures GRUB
  { variant: 'flatcar', version: '1.1.0', grub },
  // @ts-expect-error an unknown version
  { variant: 'fcos', version: '1.8.0' },
  // @ts-expect-error a version of another variant
  { variant: 'flatcar', version: '1.5.0' },
];

export const files: readonly ButaneFile[] = [
  { path: '/x', mode: 0o644, user: { id: 0 }, group: { name: 'root' } },
  // @ts-expect-error a mode is a number
  { path: '/x', mode: '0644' },
];
