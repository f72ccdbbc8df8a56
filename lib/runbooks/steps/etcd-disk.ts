import { BashFile } from '../bash-file';
import source from './etcd-disk.sh';

const BASH = new BashFile(source);
const VALUES = { device: '/dev/disk/by-id/virtio-etcd' };

/** Lines for a host that define `has_kept_data` and `on_etcd_disk SCRIPT`. */
export const KEPT_DATA: string = BASH.lines('kept_data', VALUES);

/** Lines after `KEPT_DATA` that move the data of an earlier machine to /var/lib/etcd-old. */
export const SET_KEPT_DATA_ASIDE: string = BASH.lines('set_aside');

/** Lines after `KEPT_DATA` that print the time of the last write, and the last applied index in hexadecimal. */
export const DESCRIBE_KEPT_DATA: string = BASH.lines('describe_kept_data');

/** A script for a running master that grows the partition and the filesystem to the size of the etcd disk. */
export const GROW_ETCD_DISK = `set -euo pipefail\n${BASH.lines('grow', VALUES)}`;
