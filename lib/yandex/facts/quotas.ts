/** The share of a cloud's quotas that is available to a cluster. The defaults are the quotas of a new cloud. */
export interface YandexQuotas {
  /**
   * Number of machines.
   *
   * @default 12
   */
  readonly machines?: number;
  /**
   * Number of cores, except those of the `highfreq` platforms.
   *
   * @default 32
   */
  readonly cores?: number;
  /**
   * Number of cores of the `highfreq` platforms, which the cloud calls compute-optimized.
   *
   * @default 0
   */
  readonly highFrequencyCores?: number;
  /**
   * Memory, in GB.
   *
   * @default 128
   */
  readonly memory?: number;
  /**
   * Number of disks.
   *
   * @default 32
   */
  readonly disks?: number;
  /**
   * Size of all disks of the type `network-ssd`, in GB.
   *
   * @default 200
   */
  readonly ssd?: number;
  /**
   * Size of all disks of the type `network-ssd-nonreplicated`, in GB.
   *
   * @default 558
   */
  readonly nonreplicatedSsd?: number;
  /**
   * Number of public addresses.
   *
   * @default 8
   */
  readonly publicAddresses?: number;
}

/** The quotas of a new cloud, and what they count. */
export const NEW_CLOUD: Readonly<Record<keyof YandexQuotas, readonly [quota: number, unit: string]>> = {
  machines: [12, 'machines'],
  cores: [32, 'cores'],
  highFrequencyCores: [0, 'compute-optimized cores'],
  memory: [128, 'GB of memory'],
  disks: [32, 'disks'],
  ssd: [200, 'GB of SSD'],
  nonreplicatedSsd: [558, 'GB of non-replicated SSD'],
  publicAddresses: [8, 'public addresses'],
};
