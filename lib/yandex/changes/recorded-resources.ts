import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { recordedContents } from '../../changes/lock/contents';
import { RESOURCE } from '../../changes/lock/tracked-fields';
import { DEFAULT_DISK_SIZE } from '../facts/disks';

/** The start of a machine's key in a record. */
export const INSTANCE = `${RESOURCE}/yandex_compute_instance.`;
/** The start of a disk's key. */
export const DISK = `${RESOURCE}/yandex_compute_disk.`;
/** The start of a load balancer's key. */
export const BALANCER = `${RESOURCE}/yandex_lb_network_load_balancer.`;
/** The property with the size of a machine's boot disk. */
export const BOOT_SIZE = 'boot_disk.initialize_params.size';
/** The property that is recorded for a machine while the program names its host in `replacing`. */
export const REPLACING = 'replacing';

/** The keys of a record's objects that have this start. */
export function listKeys({ objects }: ClusterRecord, start: string): readonly string[] {
  return Object.keys(objects).filter((key) => key.startsWith(start));
}

/** The sum of a numeric field of some objects. */
export function sumField({ fields }: ClusterRecord, keys: readonly string[], property: string): number {
  return keys.reduce((sum, key) => sum + Number(fields[`${key} ${property}`]?.value ?? 0), 0);
}

/** The size of a disk, in GB. A record omits the provider's default. */
export function diskSize({ fields }: ClusterRecord, key: string): number {
  return Number(fields[`${key} size`]?.value ?? DEFAULT_DISK_SIZE);
}

/** The host of a machine's key: `master-0`. */
export function hostOfInstance(key: string): string {
  return key.slice(INSTANCE.length).replaceAll('_', '-');
}

/** A machine's name in the cloud. A record has only its digest, but has the names of the cluster's security groups. */
export function instanceName(record: ClusterRecord, key: string): string {
  const names = listKeys(record, `${RESOURCE}/yandex_vpc_security_group.`).map((group) =>
    String(recordedContents(record, group)?.name),
  );
  const cluster = names.find((name) => name.endsWith('-masters'))?.replace(/-masters$/, '') ?? 'CLUSTER';
  return `${cluster}-${hostOfInstance(key)}`;
}
