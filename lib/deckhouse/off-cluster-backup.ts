/** The option `etcd.backup.offCluster` of a Deckhouse cluster. */
import type { Construct } from 'constructs';

import type { IOffClusterCopy } from '../etcd/backup/off-cluster';
import type { EtcdBackupOptions } from '../roles/cluster-options';
import type { DeckhouseArchiveCopyProps } from './archive-copy';
import { DeckhouseArchiveCopy } from './archive-copy';
import { archiveSettingsOf } from './archive-settings';

/** How many minutes Deckhouse gets for its backup. */
const DELAY = 15;

/** Adds the CronJob that copies Deckhouse's archive. `schedule` and `hostPath` are settings of Deckhouse's own backup. */
export function addOffClusterBackup(
  chart: Construct,
  offCluster: IOffClusterCopy,
  { schedule: _schedule, hostPath: _hostPath, namespace = 'kube-system', ...options }: EtcdBackupOptions,
): void {
  const { schedule } = archiveSettingsOf(chart);
  const timing = schedule === undefined ? {} : timingAfter(schedule);
  new DeckhouseArchiveCopy(chart, 'etcd-backup', { ...options, ...timing, offCluster, namespace });
}

/** A copy runs as often as the backup, shortly after it. The archive may be as old as the longest time between two backups. */
function timingAfter(schedule: string): Pick<DeckhouseArchiveCopyProps, 'schedule' | 'maxAge'> {
  const [minute = '', hour = '', ...date] = schedule.trim().split(/\s+/);
  // A descriptor, such as @weekly.
  if (date.length === 0) return { schedule, maxAge: hoursOf(/^@(?:hourly|daily|midnight)$/.test(minute) ? 1 : 366) };
  const [day, month, weekday] = date.map((field) => field !== '*' && field !== '?');
  const days = month ? 366 : day ? 62 : weekday ? 7 : 1;
  const later = /^\d+$/.test(minute) ? Math.min(Number(minute) + DELAY, 59) : minute;
  return { schedule: [later, hour, ...date].join(' '), maxAge: hoursOf(days) };
}

function hoursOf(days: number): string {
  return `${days * 24 + 2}h`;
}
