import type { YandexMachineProps } from './machine-props';

/** Props of `MasterInstance`. */
export interface MasterInstanceProps extends YandexMachineProps {
  /**
   * Size of the etcd disk, in GB. It can be enlarged while its machine runs. A smaller size is rejected, because it
   * would mean a new, empty disk.
   *
   * @default - 32; 93 for disk types with sizes in steps of 93 GB
   */
  readonly etcdDiskSize?: number;
  /**
   * Whether `replacing` also recreates the etcd disk if it cannot be kept: for another zone, another disk type or a
   * smaller size. Its data is lost.
   *
   * @default false: no apply destroys the disk
   */
  readonly replacingDisk?: boolean;
}
