import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, SecretValue } from 'kvorum';
import {
  BlockDevice,
  BootDisk,
  DataDisk,
  GrubUsers,
  LuksVolume,
  MachineConfig,
  MachineOs,
  RaidArray,
} from 'kvorum/machine';
import type { BootDiskProps, IMachinePart, MachineLuks, MachineRaid } from 'kvorum/machine';

import { errorsOf, refusals } from '../../support/errors';
import { newFolder, removeFolder } from '../../support/folders';
import { codesFound, configWith, filesOf, machineWith, unitOf } from '../machines';

const [a, b, c] = ['a', 'b', 'c'].map((id) => BlockDevice.byId(id)) as [BlockDevice, BlockDevice, BlockDevice];
const FCOS = { os: MachineOs.fedoraCoreOs({ ignition: '2.26.0' }) };
const TANG = { url: 'https://tang.example.org', thumbprint: 'REPLACE-THIS-WITH-YOUR-TANG' };
const HASH = `grub.pbkdf2.sha512.10000.${'A'.repeat(128)}.${'B'.repeat(128)}`;

/** The Ignition config of a machine; the parts are fine when there is one. */
function ignitionOf(parts: readonly IMachinePart[]): any {
  const machine = machineWith(parts, FCOS);
  expect(codesFound(machine)).toEqual([]);
  return JSON.parse(filesOf(machine)['hosts/master01/master01.ign']!);
}

it('a data disk can be on an encrypted volume on a RAID array', () => {
  const array = new RaidArray({ name: 'data', level: 'raid1', devices: [a, b, c], spares: 1 });
  const volume = new LuksVolume({ name: 'data', device: array.device, tpm2: true, tang: [TANG], threshold: 2 });
  const parts = [array, volume, new DataDisk({ device: volume.device, mountPoint: '/var/data', label: 'data' })];
  const { storage } = ignitionOf(parts);
  expect(storage.disks).toBeUndefined();
  expect(storage.raid).toEqual([{ name: 'data', level: 'raid1', devices: [a.path, b.path, c.path], spares: 1 }]);
  expect(storage.luks).toMatchObject([
    { name: 'data', device: '/dev/md/data', clevis: { tpm2: true, threshold: 2, tang: [TANG] } },
  ]);
  expect(storage.filesystems).toMatchObject([{ device: '/dev/mapper/data', path: '/var/data', wipeFilesystem: false }]);
  expect(unitOf(configWith(parts, FCOS), 'var-data.mount')?.contents).toContain('What=/dev/mapper/data\n');
});

describe('LuksVolume', () => {
  it('has a key that is a secret', () => {
    const machine = machineWith([new LuksVolume({ name: 'x', device: a, keyFile: SecretValue.fromEnv('KEY') })], FCOS);
    expect(machine.toButane().storage?.luks).toEqual([
      { name: 'x', device: a.path, key_file: { inline: '<secret:env:KEY>' } },
    ]);
    const files = (machine.node.root as ClusterApp).render().filter(({ path }) => path.startsWith('hosts/'));
    expect(files.map(({ mode }) => mode)).toEqual([0o600, 0o600]);
  });

  it.each<[Partial<MachineLuks>, readonly string[]]>([
    [{ threshold: 1 }, []],
    [{ tpm2: true, tang: [TANG], threshold: 2 }, []],
    [{ tpm2: true, threshold: 2 }, ['KV5707 threshold']],
    [{ threshold: 2 }, ['KV5707 threshold']],
    [{ name: 'a b' }, ['KV1206 name']],
    [{ name: 'Data' }, ['KV1206 name']],
    [{ label: 'x'.repeat(48) }, ['KV1206 label']],
    [{ options: ['--cipher aes'] }, ['KV1206 options[0]']],
    [{ tang: [{ url: 'tang', thumbprint: 'x' }] }, ['KV1206 tang[0].url', 'KV1206 tang[0].thumbprint']],
  ])('with %j is rejected for %j', (props, codes) => {
    expect(refusals(() => new LuksVolume({ name: 'x', device: a, ...props }))).toEqual(codes);
  });
});

describe('RaidArray', () => {
  it.each<[Partial<MachineRaid>, readonly string[]]>([
    [{ level: 'raid1', devices: [a, b] }, []],
    [{ level: 'raid0', devices: [a] }, []],
    [{ level: 'raid5', devices: [a, b, c], spares: 2 }, ['KV5706 devices']],
    [{ level: 'raid6', devices: [a, b, c] }, ['KV5706 devices']],
    [{ level: 'raid7' as 'raid6', devices: [a, b, c] }, ['KV1204 level']],
    [{ devices: [] }, ['KV1205 devices']],
  ])('with %j is rejected for %j', (props, codes) => {
    expect(refusals(() => new RaidArray({ name: 'x', level: 'raid1', devices: [a], ...props }))).toEqual(codes);
  });
});

describe('BootDisk', () => {
  it('is encrypted, and on two disks', () => {
    const disk = new BootDisk({ encryption: { tpm2: true, discard: true }, mirror: [a, b] });
    const { storage } = ignitionOf([disk]);
    expect(storage.luks).toMatchObject([
      { name: 'root', device: '/dev/md/md-root', clevis: { tpm2: true }, discard: true },
    ]);
    expect(storage.disks.map(({ device }: any) => device)).toEqual([a.path, b.path]);
  });

  it.each<[BootDiskProps, readonly string[]]>([
    [{ mirror: [a] }, ['KV1205 mirror']],
    [{ encryption: { tpm2: true, threshold: 2 } }, ['KV5707 encryption.threshold']],
    [{ layout: 'riscv' as 'x86_64' }, ['KV1204 layout']],
  ])('with %j is rejected for %j', (props, codes) => {
    expect(refusals(() => new BootDisk(props))).toEqual(codes);
  });

  it('is rejected if the image does not support it', () => {
    const [error] = errorsOf(() =>
      machineWith([new BootDisk({ mirror: [a, b] })], { os: MachineOs.flatcar({ ignition: '2.26.0' }) }),
    );
    expect(error?.message).toContain('KV5603');
  });
});

describe('GrubUsers', () => {
  const users = (hash: SecretValue) => new GrubUsers({ users: [{ name: 'root', passwordHash: hash }] });

  it('are in the boot loader configuration, as secrets', () => {
    const machine = machineWith([users(SecretValue.fromEnv('HASH'))], FCOS);
    expect(machine.toButane().grub).toEqual({ users: [{ name: 'root', password_hash: '<secret:env:HASH>' }] });
    const files = (machine.node.root as ClusterApp).render().filter(({ path }) => path.startsWith('hosts/'));
    expect(files.map(({ mode }) => mode)).toEqual([0o600, 0o600]);
  });

  it('have a hash that GRUB reads', () => {
    const folder = newFolder();
    const write = (hash: string) => {
      const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'files') });
      new MachineConfig(app, 'm', { ...FCOS, parts: [users(SecretValue.unsafePlainText(hash))] });
      app.synth();
      return readFileSync(join(folder, 'files/hosts/m/m.bu'), 'utf8');
    };
    try {
      expect(write(HASH)).toContain(HASH);
      expect(() => write('$6$salt$hash')).toThrow('grub2-mkpasswd-pbkdf2');
    } finally {
      removeFolder(folder);
    }
    expect(refusals(() => users('x' as never))).toEqual(['KV1203 users[0].passwordHash']);
  });
});
