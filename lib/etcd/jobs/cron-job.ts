import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { findClosest, show } from '../../core/errors/format';
import type { StringSchema } from '../../core/schema/schema';
import { CronSchedule } from '../../core/values/cron';
import { Duration } from '../../core/values/duration';
import { ETCD } from '../codes';
import { QUIET_POD } from './pod';

/** The time zone format, for schemas. */
export const TIME_ZONE_PATTERN: Omit<StringSchema, 'type'> = {
  // The API server rejects Local.
  pattern: /^(?!Local$)[A-Z][A-Za-z0-9_+-]*(\/[A-Za-z0-9_+-]+){0,2}$/,
  form: 'the name of a time zone, for example Etc/UTC',
};

/** Validates a CronJob schedule, which may also be `@daily` or `@every 90m`. */
export function validateSchedule(schedule: unknown, property: string): readonly Diagnostic[] {
  const problem = schedule === undefined ? undefined : CronSchedule.faultInCronJob(schedule);
  if (problem === undefined) return [];
  const message = `the value is not a cron schedule: ${problem}`;
  return [
    { type: CORE.badCron, details: { message, property, given: show(schedule), allowed: 'for example 0 */6 * * *' } },
  ];
}

/** Validates a well-formed time zone. The API server rejects zones that are not in its database. */
export function validateTimeZone(timeZone: string | undefined): readonly Diagnostic[] {
  if (timeZone === undefined || !TIME_ZONE_PATTERN.pattern?.test(timeZone)) return [];
  const zones = Intl.supportedValuesOf('timeZone');
  // Node matches zones case-insensitively, and accepts more names than it lists.
  const inOtherCase = zones.find((zone) => zone.toLowerCase() === timeZone.toLowerCase());
  if (inOtherCase === undefined ? isTimeZone(timeZone) : inOtherCase === timeZone) return [];
  const guess = inOtherCase ?? findClosest(timeZone, zones);
  const details = {
    message: 'the time zone does not exist',
    property: 'timeZone',
    given: show(timeZone),
    ...(guess !== undefined && { fix: `did you mean ${guess}?` }),
  };
  return [{ type: ETCD.unknownTimeZone, details }];
}

function isTimeZone(timeZone: string): boolean {
  try {
    new Intl.DateTimeFormat('en', { timeZone });
    return true;
  } catch {
    return false;
  }
}

/** A CronJob of this module: its name, when it runs, and for how long. */
export interface CronJobOptions {
  /** Its name. */
  readonly name: string;
  /** Its namespace. @default - the namespace of the chart */
  readonly namespace?: string;
  /** Minute, hour, day of month, month, day of week. */
  readonly schedule: string;
  /** The zone of the schedule. */
  readonly timeZone: string;
  /** The time after which a run is stopped and counts as failed. */
  readonly deadline: string;
  /** The maximum delay of the start of a run. */
  readonly startingDeadline: string;
  /** Whether the schedule is suspended. */
  readonly suspend: boolean;
  /** The label `app.kubernetes.io/name`. @default etcd-backup */
  readonly program?: string;
}

/** Creates a CronJob: one Pod at a time, and a failed one is not retried. */
export function createCronJob(
  scope: Construct,
  id: string,
  options: CronJobOptions,
  podSpec: Readonly<Record<string, unknown>>,
): ApiObject {
  const { name, namespace, schedule, timeZone, deadline, startingDeadline, suspend } = options;
  const labels = { 'app.kubernetes.io/name': options.program ?? 'etcd-backup' };
  return new ApiObject(scope, id, {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name, ...(namespace !== undefined && { namespace }), labels },
    spec: {
      schedule: schedule.trim().split(/\s+/).join(' '),
      timeZone,
      ...(suspend && { suspend }),
      concurrencyPolicy: 'Forbid',
      startingDeadlineSeconds: Duration.parse(startingDeadline).seconds,
      successfulJobsHistoryLimit: 3,
      failedJobsHistoryLimit: 3,
      jobTemplate: {
        spec: {
          backoffLimit: 0,
          activeDeadlineSeconds: Duration.parse(deadline).seconds,
          template: { metadata: { labels }, spec: { ...QUIET_POD, ...podSpec } },
        },
      },
    },
  });
}

/** The placement of a Pod that needs the files of a control-plane node. */
export function controlPlaneNode(node: string | undefined): Readonly<Record<string, unknown>> {
  return {
    nodeSelector: {
      'node-role.kubernetes.io/control-plane': '',
      ...(node !== undefined && { 'kubernetes.io/hostname': node }),
    },
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }],
  };
}
