import { quoteBashWord } from '../../core/output/bash-word';
import type { ButaneConfig, ButaneDisk, ButaneFilesystem } from '../butane/config';

/** The packages that provide `mkfs`, by format. */
const MKFS_PACKAGES: Readonly<Record<string, string | undefined>> = {
  xfs: 'xfsprogs',
  ext4: 'e2fsprogs',
  btrfs: 'btrfs-progs',
};

/** An enabled mount unit. */
interface Mount {
  readonly name: string;
  readonly what: string;
  readonly where: string;
  readonly options: string;
}

/**
 * Renders the disks.sh calls that create and mount the filesystems of a config. They ignore the config's options to
 * wipe a disk.
 */
export function renderDiskCommands(config: ButaneConfig): readonly string[] {
  const { disks = [], filesystems = [] } = config.storage ?? {};
  return [
    ...filesystems.map((filesystem) => {
      const { device, format, label = '', path = '' } = filesystem;
      const disk = disks.find((one) => partitionPath(one) === device);
      const place = [disk?.device ?? device, disk?.partitions?.[0]?.label ?? ''];
      const packages = [...(disk === undefined ? [] : ['fdisk']), MKFS_PACKAGES[format] ?? ''];
      const mount = mountOf(config, filesystem);
      return renderCommand(mount, ['put_disk', ...place, format, label, path, mount?.options ?? '', ...packages]);
    }),
    ...bindMounts(config).map((mount) =>
      renderCommand(mount, ['put_bind_mount', mount.what, mount.where, mount.options]),
    ),
  ];
}

/** A run that skips a mount unit also skips its disk. `apply.sh` does that on cluster members. */
function renderCommand(mount: Mount | undefined, words: readonly string[]): string {
  const unit = quoteBashWord(`/etc/systemd/system/${mount?.name}`);
  return `if is_selected ${unit}; then ${words.map(quoteBashWord).join(' ')}; fi`;
}

/**
 * Returns the config without the directories that exist only as mount points. Services such as containerd change their
 * modes, and the installer would revert that on every run.
 */
export function withoutMountPoints(config: ButaneConfig): ButaneConfig {
  const { filesystems = [], directories } = config.storage ?? {};
  const paths = [
    ...filesystems.map(({ path }) => path),
    ...bindMounts(config).flatMap(({ what, where }) => [what, where]),
  ];
  const kept = directories?.filter(
    ({ path, mode, user, group }) => !paths.includes(path) || (mode ?? user ?? group) !== undefined,
  );
  return { ...config, storage: { ...config.storage, directories: kept } };
}

/** The disks and filesystems of a config that the installer cannot set up, by device. */
export function unsupportedDisks(config: ButaneConfig): readonly (readonly [device: string, what: string])[] {
  const { disks = [], filesystems = [] } = config.storage ?? {};
  const inDisk = (disk: ButaneDisk): readonly (string | false)[] => {
    const [{ label, number = 1, ...layout } = {}, ...others] = disk.partitions ?? [];
    if (label === undefined || number !== 1 || others.length > 0 || Object.keys(layout).length > 0) {
      return ['partitions, except a single one that has a label and fills its disk'];
    }
    return [!filesystems.some(({ device }) => device === partitionPath(disk)) && 'a partition without a filesystem'];
  };
  const inFilesystem = (filesystem: ButaneFilesystem): readonly (string | false)[] => {
    if (MKFS_PACKAGES[filesystem.format] === undefined) return [`the format ${filesystem.format}`];
    return [
      mountOf(config, filesystem) === undefined && 'a filesystem without a `path` and an enabled mount unit for it',
      (filesystem.options ?? filesystem.uuid) !== undefined && 'options of mkfs',
    ];
  };
  return [
    ...disks.map((disk) => [disk.device, inDisk(disk)] as const),
    ...filesystems.map((filesystem) => [filesystem.device, inFilesystem(filesystem)] as const),
  ].flatMap(([device, problems]) => problems.filter((what) => what !== false).map((what) => [device, what] as const));
}

function partitionPath({ partitions }: ButaneDisk): string {
  return `/dev/disk/by-partlabel/${partitions?.[0]?.label}`;
}

function mountOf(config: ButaneConfig, { path }: ButaneFilesystem): Mount | undefined {
  return mounts(config).find(({ where }) => where === path);
}

/** The bind mounts of directories that are on the config's own filesystems. */
function bindMounts(config: ButaneConfig): readonly Mount[] {
  const filesystems = config.storage?.filesystems ?? [];
  return mounts(config).filter(
    ({ what, options }) =>
      options.split(',').includes('bind') && filesystems.some(({ path }) => what.startsWith(`${path}/`)),
  );
}

function mounts({ systemd }: ButaneConfig): readonly Mount[] {
  return (systemd?.units ?? [])
    .filter(({ name, enabled }) => name.endsWith('.mount') && enabled === true)
    .map(({ name, contents = '' }) => {
      const value = (key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(contents)?.[1] ?? '';
      return { name, what: value('What'), where: value('Where'), options: value('Options') };
    });
}
