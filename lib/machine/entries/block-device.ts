import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { hasMark } from '../../core/mark';
import { PATH_PATTERN } from './patterns';

const BLOCK_DEVICE = Symbol.for('kvorum/BlockDevice');

/**
 * A block device with a stable name. Kernel names are not stable: the kernel numbers disks in the order in which it
 * finds them, so /dev/sdb may be the boot disk after the next boot, or be called /dev/vdb with another driver.
 */
export class BlockDevice {
  /** A device by the name derived from its driver and serial number, for example `virtio-data`. */
  public static byId(id: string): BlockDevice {
    return deviceByName('by-id', id);
  }

  /** A device by its location: controller, slot, port. */
  public static byPath(path: string): BlockDevice {
    return deviceByName('by-path', path);
  }

  /** A partition by its label. */
  public static byPartLabel(label: string): BlockDevice {
    return deviceByName('by-partlabel', label);
  }

  /** A partition by its UUID. */
  public static byPartUuid(uuid: string): BlockDevice {
    return deviceByName('by-partuuid', uuid);
  }

  /** The device of the filesystem with this label. */
  public static byLabel(label: string): BlockDevice {
    return deviceByName('by-label', label);
  }

  /** An encrypted or logical volume. */
  public static mapper(name: string): BlockDevice {
    throwIfProblems('', validateName('name', name));
    return new BlockDevice(`/dev/mapper/${name}`);
  }

  /** A RAID array. */
  public static raid(name: string): BlockDevice {
    throwIfProblems('', validateName('name', name));
    return new BlockDevice(`/dev/md/${name}`);
  }

  /** Any path below /dev. Kernel names such as /dev/sdb cause a warning. */
  public static of(path: string): BlockDevice {
    const isDevice = typeof path === 'string' && path.startsWith('/dev/') && PATH_PATTERN.pattern.test(path);
    const more = { given: show(path), allowed: 'a path below /dev, for example /dev/disk/by-id/virtio-data' };
    throwIfProblems(
      '',
      isDevice ? [] : [problem(CORE.wrongFormat, 'path', 'the value is not the path of a device', more)],
    );
    return new BlockDevice(path);
  }

  /** Whether `x` is a BlockDevice, including one from another copy of the library. */
  public static isBlockDevice(x: unknown): x is BlockDevice {
    return hasMark(x, BLOCK_DEVICE);
  }

  private constructor(
    /** Path below /dev. */
    public readonly path: string,
  ) {
    Object.defineProperty(this, BLOCK_DEVICE, { value: true });
  }

  /** Whether the name is an unstable kernel name. */
  public get isKernelName(): boolean {
    return isKernelName(this.path);
  }

  /** Whether it is built on other devices: a RAID array, or an encrypted or logical volume. Such a device has no partitions. */
  public get isVolume(): boolean {
    return /^\/dev\/(?:md|mapper)\//.test(this.path);
  }

  /** The path below /dev. */
  public toString(): string {
    return this.path;
  }
}

const KERNEL_NAME =
  /^\/dev\/(?:(?:sd|hd|vd|xvd|ubd|dasd)[a-z]+\d*|(?:nvme\d+n|mmcblk|nbd|loop|rbd|zram|pmem|md)\d+(?:p\d+)?|(?:dm-|sr|zd)\d+)$/;

/** Whether a path below /dev is an unstable kernel name. */
export function isKernelName(path: string): boolean {
  return KERNEL_NAME.test(path);
}

function deviceByName(folder: string, name: string): BlockDevice {
  throwIfProblems('', validateName('name', name));
  return BlockDevice.of(`/dev/disk/${folder}/${name}`);
}

function validateName(property: string, name: unknown): readonly Diagnostic[] {
  if (typeof name === 'string' && /^(?!\.{1,2}$)[A-Za-z0-9#+\-.:=@_]+$/.test(name)) return [];
  const more = { given: show(name), allowed: 'letters, digits and # + - . : = @ _' };
  return [problem(CORE.wrongFormat, property, 'the value is not the name of a device', more)];
}
