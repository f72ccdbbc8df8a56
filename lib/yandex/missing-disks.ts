import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import type { ConfiguredHost } from '../roles/plans';
import { CLOUD } from './codes';
import { MasterInstance } from './master-instance';

/** A whole disk other than the boot disk, by its serial number or its kernel name. */
const SECOND_DISK = /^\/dev\/(?:disk\/by-id\/(?!coreos-boot-disk)|(?:vd[b-z]|sd[a-z]|nvme\d+n\d+)$)/;
const ETCD_DISK = [MasterInstance.etcdDevice, '/dev/vdb'];

/** Reports each disk that machine configs use, but that their machines do not have. */
export function validateDisks(machines: readonly ConfiguredHost[]): readonly Diagnostic[] {
  const missing = machines.flatMap(({ host, config }) => {
    const { disks = [], luks = [], raid = [] } = config.toButane().storage ?? {};
    const used = [
      ...[...disks, ...luks].map(({ device = '' }) => device),
      ...raid.flatMap(({ devices = [] }) => devices),
    ];
    const isAttached = (device: string): boolean =>
      host.role === 'master' && ETCD_DISK.some((disk) => device.startsWith(disk));
    return [...new Set(used)]
      .filter((device) => SECOND_DISK.test(device) && !isAttached(device))
      .map((device) => ({ device, host: host.name }));
  });
  return [...Map.groupBy(missing, ({ device }) => device)].map(([device, users]) => {
    const message = `no stack creates the disk ${device} of ${users.map(({ host }) => host).join(', ')}`;
    const allowed = `the boot disk, and on masters ${MasterInstance.etcdDevice}`;
    return problem(CLOUD.missingDisk, 'infrastructure.parts', message, { given: device, allowed });
  });
}
