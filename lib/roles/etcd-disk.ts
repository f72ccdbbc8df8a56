import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { ROLES } from './codes';
import type { DistributionPlan } from './plans';

/**
 * Advice for a disk on which etcd could run out of space before it reaches its quota.
 *
 * @param size The disk size, in GiB.
 */
export function etcdDiskAdvice({ etcdQuota }: DistributionPlan, size: number): readonly Diagnostic[] {
  if (etcdQuota === undefined) return [];
  const quota = etcdQuota / 2 ** 30;
  const needed = Math.ceil(2 * quota + 1);
  if (needed <= size) return [];
  const message = `the database may reach ${Number(quota.toFixed(1))} GiB, and the disk is too small for it and a copy of it`;
  const more = { given: `${size} GiB`, allowed: `at least ${needed} GiB` };
  return [problem(ROLES.smallEtcdDisk, 'infrastructure.masters.etcdDiskSize', message, more)];
}
