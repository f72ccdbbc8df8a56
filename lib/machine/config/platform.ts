/**
 * The platform that passes a config to its machine.
 * - `aws`, `gcp`, `yandex`, `openstack`: the user data of the cloud. Ignition has no provider for Yandex Cloud: its
 *   images are built for the platform `gcp`, whose metadata format Yandex Cloud also offers.
 * - `qemu`: the firmware configuration interface of QEMU, also with libvirt.
 * - `metal`, `vmware`: a file or URL, without a practical limit.
 */
export type MachinePlatform = 'aws' | 'gcp' | 'yandex' | 'openstack' | 'qemu' | 'metal' | 'vmware';

/** The size limit of a platform for configs. */
export interface PlatformLimit {
  /** The limit in bytes. */
  readonly bytes: number;
  /** Whether the bytes are counted after base64. */
  readonly base64: boolean;
  /** Whether a larger config is rejected; otherwise it is only slow. */
  readonly hard: boolean;
}

/** The known limits. */
export const PLATFORM_LIMITS = {
  aws: { bytes: 16384, base64: false, hard: true },
  gcp: { bytes: 262144, base64: false, hard: true },
  // Per metadata value.
  yandex: { bytes: 262144, base64: false, hard: true },
  openstack: { bytes: 65535, base64: true, hard: true },
  qemu: { bytes: 1024 ** 2, base64: false, hard: false },
  metal: undefined,
  vmware: undefined,
} as const satisfies Readonly<Record<MachinePlatform, PlatformLimit | undefined>>;

/** The names of the platforms. */
export const PLATFORMS = ['aws', 'gcp', 'yandex', 'openstack', 'qemu', 'metal', 'vmware'] as const;

/** The size of a string in bytes, as counted for the limit. */
export function sizeFor({ base64 }: PlatformLimit, text: string): number {
  const bytes = Buffer.byteLength(text);
  return base64 ? Math.ceil(bytes / 3) * 4 : bytes;
}
