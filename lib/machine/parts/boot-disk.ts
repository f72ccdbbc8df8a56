import { checkProps } from '../../core/schema/props';
import { list, object, oneOf, optional } from '../../core/schema/schema';
import type { ButaneLayout } from '../butane/config';
import type { IMachine, IMachinePart } from '../config/machine';
import type { BlockDevice } from '../entries/block-device';
import { DEVICE } from '../entries/disks';
import type { VolumeUnlocking } from '../entries/volumes';
import { UNLOCKING_FIELDS, unlockingFields, validateUnlocking } from '../entries/volumes';

/** Props of `BootDisk`. */
export interface BootDiskProps {
  /**
   * Encrypts the root filesystem. The options define how it is unlocked.
   *
   * @default - not encrypted
   */
  readonly encryption?: VolumeUnlocking;
  /**
   * Mirrored disks, including the boot loader: the machine still boots if one of them fails.
   *
   * @default - the disk to which the image was written
   */
  readonly mirror?: readonly BlockDevice[];
  /**
   * The machine type.
   *
   * @default x86_64
   */
  readonly layout?: ButaneLayout;
}

const PROPS = object<BootDiskProps>({
  encryption: optional(object<VolumeUnlocking>(UNLOCKING_FIELDS)),
  mirror: optional(list(DEVICE, { minItems: 2 })),
  layout: optional(oneOf<ButaneLayout>(['aarch64', 'ppc64le', 'x86_64', 's390x-eckd', 's390x-virt', 's390x-zfcp'])),
});

/** The boot disk of Fedora CoreOS and similar images: encrypted, or mirrored on several disks. Since fcos 1.3.0. */
export class BootDisk implements IMachinePart {
  /** Name of the part. A machine can have only one. */
  public readonly name = 'boot-disk';
  private readonly props: BootDiskProps;

  /** @throws KV12xx for invalid props, KV5707 for a disk that could never be unlocked. */
  public constructor(props: BootDiskProps) {
    this.props = checkProps('', PROPS, props, ({ encryption }) =>
      validateUnlocking(encryption ?? {}).map((problem) => ({
        ...problem,
        details: { ...problem.details, property: `encryption.${problem.details.property}` },
      })),
    );
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { encryption, mirror, layout = 'x86_64' } = this.props;
    const { discard } = encryption ?? {};
    machine.addButane({
      boot_device: {
        layout,
        ...(encryption && { luks: { ...unlockingFields(encryption), ...(discard !== undefined && { discard }) } }),
        ...(mirror && { mirror: { devices: mirror.map(({ path }) => path) } }),
      },
    });
  }
}
