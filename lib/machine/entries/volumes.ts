import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { checkProps } from '../../core/schema/props';
import type { FieldsOf } from '../../core/schema/schema';
import { flag, integer, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { ButaneTang } from '../butane/config';
import { STORAGE } from '../codes/storage';
import type { BlockDevice } from './block-device';
import type { MachineFileContent } from './content';
import { CONTENT } from './content';
import { DEVICE } from './disks';
import type { Entry } from './entry';

/** A RAID array, `/dev/md/NAME`. */
export interface MachineRaid {
  /** Name of the array. */
  readonly name: string;
  /** The RAID level. */
  readonly level: 'linear' | 'raid0' | 'raid1' | 'raid4' | 'raid5' | 'raid6' | 'raid10';
  /** The disks or partitions, including spares. */
  readonly devices: readonly BlockDevice[];
  /**
   * The number of spare disks.
   *
   * @default 0
   */
  readonly spares?: number;
  /**
   * Additional arguments for mdadm --create.
   *
   * @default - none
   */
  readonly options?: readonly string[];
}

/** How a volume is unlocked at each boot. */
export interface VolumeUnlocking {
  /**
   * Whether the machine's TPM2 is one of the keys. The disk then cannot be read in another machine.
   *
   * @default false
   */
  readonly tpm2?: boolean;
  /**
   * Tang servers, each of which is one of the keys. The disk then cannot be read outside their network.
   *
   * @default - none
   */
  readonly tang?: readonly ButaneTang[];
  /**
   * The number of keys required to unlock the volume.
   *
   * @default 1
   */
  readonly threshold?: number;
  /**
   * Whether discards are passed to the device. They reveal which blocks are in use. Since fcos 1.5.0.
   *
   * @default false
   */
  readonly discard?: boolean;
}

/** An encrypted volume, `/dev/mapper/NAME`. Since fcos 1.2.0, on Flatcar since 1.0.0. */
export interface MachineLuks extends VolumeUnlocking {
  /** Name of the volume. */
  readonly name: string;
  /** The underlying device. */
  readonly device: BlockDevice;
  /**
   * A key, preferably a SecretValue.
   *
   * @default - a random key, kept in the root filesystem unless there are other keys
   */
  readonly keyFile?: MachineFileContent;
  /**
   * Label of the volume, at most 47 bytes.
   *
   * @default - none
   */
  readonly label?: string;
  /**
   * Additional arguments for cryptsetup luksFormat.
   *
   * @default - none
   */
  readonly options?: readonly string[];
  /**
   * Whether an existing volume is removed first. All data is lost.
   *
   * @default false
   */
  readonly wipeVolume?: boolean;
}

const VOLUME_NAME = {
  pattern: /^(?!\.{1,2}$)[A-Za-z0-9._-]{1,32}$/,
  form: 'at most 32 letters, digits and . _ -, for example data',
};
const ARGUMENTS = list(text({ pattern: /^[!-~]+$/, form: 'printable ASCII characters without spaces' }));

const RAID = object<MachineRaid>({
  name: required(text(VOLUME_NAME)),
  level: required(oneOf<MachineRaid['level']>(['linear', 'raid0', 'raid1', 'raid4', 'raid5', 'raid6', 'raid10'])),
  devices: required(list(DEVICE, { minItems: 1 })),
  spares: optional(integer({ min: 0, max: 100 })),
  options: optional(ARGUMENTS),
});

/** The schema fields of `VolumeUnlocking`. */
export const UNLOCKING_FIELDS: FieldsOf<VolumeUnlocking> = {
  tpm2: optional(flag()),
  tang: optional(
    list(
      object<ButaneTang>({
        url: required(text({ pattern: /^https?:\/\/[!-~]+$/, form: 'a URL with http or https' })),
        thumbprint: required(text({ pattern: /^[A-Za-z0-9_-]{27,64}$/, form: 'what `tang-show-keys` prints' })),
        advertisement: optional(text()),
      }),
      { minItems: 1 },
    ),
  ),
  threshold: optional(integer({ min: 1, max: 255 })),
  discard: optional(flag()),
};

const LUKS = object<MachineLuks>({
  ...UNLOCKING_FIELDS,
  name: required(text(VOLUME_NAME)),
  device: required(DEVICE),
  keyFile: optional(CONTENT),
  label: optional(text({ pattern: /^[!-~]{1,47}$/, form: 'at most 47 printable ASCII characters without spaces' })),
  options: optional(ARGUMENTS),
  wipeVolume: optional(flag()),
});

/** The entry of an array. */
export function raidEntries(path: string, part: string, props: MachineRaid): readonly Entry[] {
  const { devices, ...rest } = checkProps(path, RAID, props, validateRaid);
  return [{ kind: 'raid', key: rest.name, part, value: { ...rest, devices: devices.map((device) => device.path) } }];
}

// The minimum number of devices that mdadm requires for each level.
const FEWEST = { linear: 1, raid0: 1, raid1: 1, raid4: 2, raid5: 2, raid6: 4, raid10: 2 } as const;

function validateRaid({ level, devices, spares = 0 }: MachineRaid): readonly Diagnostic[] {
  const active = devices.length - spares;
  const given = `${devices.length} devices, ${spares} of them spares`;
  if (active < FEWEST[level]) {
    const more = { given, allowed: `at least ${FEWEST[level]} besides the spares` };
    return [problem(STORAGE.badRaid, 'devices', `${level} cannot be made of so few devices`, more)];
  }
  return [];
}

/** The entry of an encrypted volume. */
export function luksEntries(path: string, part: string, props: MachineLuks): readonly Entry[] {
  const given = checkProps(path, LUKS, props, validateUnlocking);
  const { device, keyFile, wipeVolume, tpm2, tang, threshold, ...rest } = given;
  const value = {
    ...rest,
    device: device.path,
    ...(keyFile !== undefined && { key_file: keyFile }),
    ...(wipeVolume !== undefined && { wipe_volume: wipeVolume }),
    ...((tpm2 ?? tang) !== undefined && { clevis: unlockingFields({ tpm2, tang, threshold }) }),
  };
  return [{ kind: 'luks', key: rest.name, part, value }];
}

/** The keys of a volume, with Butane's field names. */
export function unlockingFields({ tpm2, tang, threshold }: VolumeUnlocking): Readonly<Record<string, unknown>> {
  return {
    ...(tpm2 !== undefined && { tpm2 }),
    ...(tang !== undefined && { tang }),
    ...(threshold !== undefined && { threshold }),
  };
}

/** Reports a volume that could never be unlocked. */
export function validateUnlocking({ tpm2 = false, tang = [], threshold = 1 }: VolumeUnlocking): readonly Diagnostic[] {
  const keys = tang.length + (tpm2 ? 1 : 0);
  if (threshold <= keys || threshold === 1) return [];
  const more = { given: show(threshold), allowed: `at most ${keys}, the number of keys` };
  return [problem(STORAGE.neverUnlocked, 'threshold', 'the threshold exceeds the number of keys', more)];
}
