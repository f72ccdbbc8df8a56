import { Butane } from 'kvorum/machine';
import type { ButaneConfig, ButaneFile, ButaneFilesystem, ButaneOwner, ButaneResource } from 'kvorum/machine';

// The transpiler rejects what the compiler rejects in test/package/types/butane-config.ts, for programs in plain JavaScript.

function errorsOf(storage: object, more: object = {}): readonly string[] {
  const { report } = Butane.transpile({ variant: 'fcos', version: '1.3.0', storage, ...more });
  return report.entries.filter(({ level }) => level === 'error').map(({ message }) => message);
}

describe('a typed Butane config', () => {
  it('has contents from at most one source', () => {
    const two: ButaneResource = { inline: 'x', source: 'https://example.org/x' };
    expect(errorsOf({ files: [{ path: '/x', contents: two }] })).not.toEqual([]);
  });

  it('has filesystems of known formats', () => {
    const swap: ButaneFilesystem = { device: '/dev/disk/by-label/a', format: 'swap' };
    const ntfs: ButaneFilesystem = { ...swap, format: 'ntfs' };
    expect(errorsOf({ filesystems: [ntfs] })).toEqual(['invalid filesystem format']);
  });

  it('has owners by name or by number', () => {
    const both: ButaneOwner = { id: 0, name: 'root' };
    const file: ButaneFile = { path: '/x', user: { id: 0 }, group: { name: 'root' } };
    expect(errorsOf({ files: [file] })).toEqual([]);
    expect(errorsOf({ files: [{ path: '/x', user: both }] })).not.toEqual([]);
  });

  it('has a boot device and a boot loader only for Fedora CoreOS', () => {
    const grub = { users: [{ name: 'admin', password_hash: 'grub.pbkdf2.sha512.10000.AA' }] };
    const fcos: ButaneConfig = { variant: 'fcos', version: '1.5.0', grub };
    const flatcar: ButaneConfig = { variant: 'flatcar', version: '1.1.0', grub };
    expect(Butane.transpile(fcos).report.isFatal).toBe(false);
    expect(Butane.transpile(flatcar).report.isFatal).toBe(true);
  });

  it('has a known version', () => {
    const config: ButaneConfig = { variant: 'fcos', version: '1.8.0' };
    const other: ButaneConfig = { variant: 'flatcar', version: '1.5.0' };
    for (const wrong of [config, other]) expect(Butane.transpile(wrong).report.isFatal).toBe(true);
  });

  it('has modes as numbers', () => {
    const file: ButaneFile = { path: '/x', mode: '0644' };
    expect(errorsOf({ files: [file] })).not.toEqual([]);
  });
});
