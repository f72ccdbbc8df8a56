import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { LABEL_PATTERN, PLAIN_PATH_PATTERN, UNIT_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { flag, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { SystemdDropIn } from '../../systemd/unit';
import { STORAGE } from '../codes/storage';
import type { IMachine, IMachinePart } from '../config/machine';
import { BlockDevice } from '../entries/block-device';
import { DEVICE } from '../entries/disks';
import { mountUnit } from './mount';

/** A directory of a data disk that is bind-mounted at another path. */
export interface DataDiskBinding {
  /** The directory on the disk, relative to its mount point, for example `containers`. It is created. */
  readonly from: string;
  /** The mount point on the machine, for example /var/lib/containers. It is created. */
  readonly to: string;
  /**
   * The mode of the directory on the disk.
   *
   * @default 0o755
   */
  readonly mode?: number;
}

/** The setting with which a container runtime claims the filesystem that its storage needs, such as `btrfs`. */
export const CONTAINER_FILESYSTEM_SETTING = 'the filesystem for container storage';

/** The setting with which a container runtime claims the folder of its storage, if that is not its default one. */
export const CONTAINER_DIRECTORY_SETTING = 'the folder for container storage';

/** Props of `DataDisk`. */
export interface DataDiskProps {
  /** The disk, or a volume such as the `device` of a LuksVolume. */
  readonly device: BlockDevice;
  /**
   * Format of the filesystem.
   *
   * @default xfs
   */
  readonly format?: 'btrfs' | 'xfs' | 'ext4';
  /**
   * Label of the partition and the filesystem, by which they are identified.
   *
   * @default - the name of the part
   */
  readonly label?: string;
  /** The mount point, below /var. */
  readonly mountPoint: string;
  /**
   * Mount options.
   *
   * @default - none
   */
  readonly options?: readonly string[];
  /**
   * Directories of the disk to bind-mount at other paths.
   *
   * @default - none
   */
  readonly bindings?: readonly DataDiskBinding[];
  /**
   * Units that must not start without the disk, for example crio.service, because they would fill the system disk.
   *
   * @default - none
   */
  readonly neededBy?: readonly string[];
  /**
   * Whether Ignition erases the disk each time that the host is installed. Otherwise it formats an empty disk, reuses a
   * filesystem with this format and label, and stops the first boot at any other. It has no effect on Debian and Ubuntu,
   * where only an empty disk is formatted.
   *
   * @default false
   */
  readonly wipe?: boolean;
  /**
   * The name of the part.
   *
   * @default data
   */
  readonly name?: string;
}

const DIRECTORY_PATTERN = {
  pattern: /^(?!\.{1,2}(?:\/|$))[A-Za-z0-9._@+=-]+(?:\/(?!\.{1,2}(?:\/|$))[A-Za-z0-9._@+=-]+)*$/,
  form: 'a path below the mount point, for example containers',
};

const PROPS = object<DataDiskProps>({
  device: required(DEVICE),
  format: optional(oneOf(['btrfs', 'xfs', 'ext4'])),
  label: optional(text({ pattern: /^[A-Za-z0-9._-]{1,12}$/, form: 'at most 12 letters, digits and . _ -' })),
  mountPoint: required(text(PLAIN_PATH_PATTERN)),
  options: optional(list(text({ pattern: /^[A-Za-z0-9_.:=/-]+$/, form: 'an option of mount(8)' }), { unique: true })),
  bindings: optional(
    list(
      object<DataDiskBinding>({
        from: required(text(DIRECTORY_PATTERN)),
        to: required(text(PLAIN_PATH_PATTERN)),
        mode: optional({ type: 'number', integer: true, min: 0, max: 0o7777 }),
      }),
    ),
  ),
  neededBy: optional(list(text(UNIT_NAME_PATTERN), { unique: true })),
  wipe: optional(flag()),
  name: optional(text(LABEL_PATTERN)),
});

/**
 * A data disk: one partition with one filesystem, identified by its label and mounted by units. A volume has no
 * partition. Ignition also mounts it while it writes files, so directories for bindings are created on it. Units that
 * need the disk do not start without it; the machine still boots.
 */
export class DataDisk implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly device: BlockDevice;
  private readonly props: DataDiskProps;

  /**
   * @throws KV12xx for invalid props, KV5703 for a label that is too long, KV5704 for a mount point outside of /var.
   */
  public constructor(props: DataDiskProps) {
    this.props = checkProps('', PROPS, props, validateDisk);
    this.name = this.props.name ?? 'data';
    this.device = this.props.device;
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { format = 'xfs', label = this.name.slice(0, LONGEST_LABEL), mountPoint, options = [] } = this.props;
    const { bindings = [], neededBy = [] } = this.props;
    // An installer never wipes a disk, so `wipe` must not show up as a change of its config. The etcd disk is exempt,
    // because the locks of libvirt and cloud clusters have its digest with `wipe: false`.
    const ignoresWipe = machine.os.setup === 'installer' && mountPoint !== '/var/lib/etcd';
    const wipe = ignoresWipe || this.props.wipe === true;
    // Volumes are created only after all disks have been partitioned.
    const partition = this.device.isVolume ? this.device : BlockDevice.byPartLabel(label);
    if (!this.device.isVolume) {
      machine.addDisk({ device: this.device, wipeTable: wipe, partitions: [{ label, number: 1 }] });
    }
    machine.addFilesystem({ device: partition, format, path: mountPoint, label, wipeFilesystem: wipe });
    machine.addDirectory({ path: mountPoint });
    machine.addUnit(mountUnit({ what: partition.path, where: mountPoint, type: format, options }));
    for (const { from, to, mode } of bindings) {
      machine.addDirectory({ path: `${mountPoint}/${from}`, ...(mode !== undefined && { mode }) });
      machine.addDirectory({ path: to });
      machine.addUnit(mountUnit({ what: `${mountPoint}/${from}`, where: to, options: [] }));
    }
    const paths = bindings.length === 0 ? [mountPoint] : bindings.map(({ to }) => to);
    for (const unit of neededBy) {
      machine.addDropIn(new SystemdDropIn({ of: unit, name: `10-${this.name}`, unit: { RequiresMountsFor: paths } }));
    }
  }
}

const LONGEST_LABEL = 12;

function validateDisk({ mountPoint, bindings = [] }: DataDiskProps): readonly Diagnostic[] {
  const problems: Diagnostic[] = [];
  const mounts = [mountPoint, ...bindings.map(({ to }) => to)];
  mounts.forEach((path, i) => {
    const at = i === 0 ? 'mountPoint' : `bindings[${i - 1}].to`;
    if (!path.startsWith('/var/')) {
      const more = { given: path, allowed: 'a path below /var' };
      problems.push(problem(STORAGE.mountUnitPlace, at, 'the mount point is not below /var', more));
    }
    const first = mounts.indexOf(path);
    if (first === i) return;
    problems.push(
      problem(CORE.duplicateItem, at, 'another filesystem is already mounted there', { given: show(path) }),
    );
  });
  return problems;
}
