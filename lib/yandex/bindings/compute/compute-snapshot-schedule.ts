import type { Construct } from 'constructs';

import { atMostOneOf, integer, list, map, object, optional, text } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { DURATION } from '../../../terraform/fields';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, COMPUTE_NAME, DESCRIPTION, ID, LABELS } from '../terms';

/** When snapshots are created. */
export interface ComputeSnapshotScheduleSchedulePolicy {
  /**
   * A cron expression, in UTC.
   *
   * @default - none
   */
  readonly expression?: string;
  /**
   * The first time, in RFC 3339 format.
   *
   * @default - now
   */
  readonly startAt?: string;
}

/** Description and labels of the snapshots. */
export interface ComputeSnapshotScheduleSnapshotSpec {
  /**
   * Description of the snapshots.
   *
   * @default - none
   */
  readonly description?: string;
  /**
   * Labels of the snapshots.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

/** The config of a snapshot schedule. */
export interface ComputeSnapshotScheduleConfig extends CommonConfig {
  /**
   * When snapshots are created.
   *
   * @default - never
   */
  readonly schedulePolicy?: ComputeSnapshotScheduleSchedulePolicy;
  /**
   * IDs of the disks.
   *
   * @default - none
   */
  readonly diskIds?: readonly string[];
  /**
   * How long snapshots are kept, for example `72h`. Cannot be combined with `snapshotCount`.
   *
   * @default - forever
   */
  readonly retentionPeriod?: string;
  /**
   * Number of snapshots to keep per disk. Cannot be combined with `retentionPeriod`.
   *
   * @default - all
   */
  readonly snapshotCount?: number;
  /**
   * Description and labels of the snapshots.
   *
   * @default - without description and labels
   */
  readonly snapshotSpec?: ComputeSnapshotScheduleSnapshotSpec;
}

/** The schema of a snapshot schedule. */
export const COMPUTE_SNAPSHOT_SCHEDULE = defineResource(
  'yandex_compute_snapshot_schedule',
  object<OwnProperties<ComputeSnapshotScheduleConfig>>(
    {
      schedulePolicy: optional(
        object<ComputeSnapshotScheduleSchedulePolicy>({ expression: optional(ID), startAt: optional(ID) }),
      ),
      diskIds: optional(list(ID, { unique: true })),
      retentionPeriod: optional(DURATION),
      snapshotCount: optional(integer({ min: 1 })),
      snapshotSpec: optional(
        object<ComputeSnapshotScheduleSnapshotSpec>({
          description: optional(DESCRIPTION),
          labels: optional(map(text())),
        }),
      ),
      ...commonFields(COMPUTE_NAME, LABELS),
    },
    [atMostOneOf('retentionPeriod', 'snapshotCount')],
  ),
);

/** Regular snapshots of disks: `yandex_compute_snapshot_schedule`. */
export class ComputeSnapshotSchedule extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = COMPUTE_SNAPSHOT_SCHEDULE.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: ComputeSnapshotScheduleConfig) {
    super(scope, id, COMPUTE_SNAPSHOT_SCHEDULE, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** State of the schedule. */
  public get status(): string {
    return this.getStringAttribute('status');
  }
}
