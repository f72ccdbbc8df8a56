import type { IResolvable } from 'cdktf';

import { decimal, integer, list, object, oneOf, optional, required } from '../../../core/schema/schema';
import { blocks, FLAG } from '../../../terraform/fields';
import type { YandexCoreFraction } from '../../facts/platforms';
import { ID } from '../terms';

/** CPU and memory of a machine. The platform determines which sizes exist. */
export interface ComputeInstanceResources {
  /** Number of cores. */
  readonly cores: number;
  /** Memory, in GB. */
  readonly memory: number;
  /**
   * Guaranteed share of each core, in percent.
   *
   * @default 100
   */
  readonly coreFraction?: YandexCoreFraction;
  /**
   * Number of GPUs. They need a platform that has them, such as `standard-v3-t4`.
   *
   * @default - none
   */
  readonly gpus?: number;
}

/** Access to the metadata from inside the machine: 0 leaves it unchanged, 1 allows it, 2 blocks it. */
export interface ComputeInstanceMetadataOptions {
  /**
   * Metadata in Google's format, which Ignition and cloud-init read.
   *
   * @default - open
   */
  readonly gceHttpEndpoint?: 0 | 1 | 2;
  /**
   * Token of the machine's service account, in Google's format.
   *
   * @default - open
   */
  readonly gceHttpToken?: 0 | 1 | 2;
  /**
   * Metadata in Amazon's format.
   *
   * @default - open
   */
  readonly awsV1HttpEndpoint?: 0 | 1 | 2;
  /**
   * Token of the machine's service account, in Amazon's format.
   *
   * @default - closed
   */
  readonly awsV1HttpToken?: 0 | 1 | 2;
}

/** A rule for the physical servers on which a machine can run. */
export interface ComputeInstancePlacementPolicyHostAffinityRules {
  /** `yc.hostId` or `yc.hostGroupId`. */
  readonly key: string;
  /** Whether the server must have one of the values, or none of them. */
  readonly op: 'IN' | 'NOT_IN';
  /** The values. */
  readonly values: readonly string[];
}

/** Placement of a machine on the servers of its zone. */
export interface ComputeInstancePlacementPolicy {
  /**
   * ID of the placement group.
   *
   * @default - none
   */
  readonly placementGroupId?: string;
  /**
   * Partition of the placement group, if it has any.
   *
   * @default - any
   */
  readonly placementGroupPartition?: number;
  /**
   * Rules for the servers on which it can run.
   *
   * @default - all
   */
  readonly hostAffinityRules?: readonly ComputeInstancePlacementPolicyHostAffinityRules[] | IResolvable;
}

/** Whether the cloud can stop a machine. */
export interface ComputeInstanceSchedulingPolicy {
  /**
   * A cheaper machine, which the cloud can stop at any time, and always stops after a day.
   *
   * @default false
   */
  readonly preemptible?: boolean | IResolvable;
}

const STOPS = { change: 'stops' } as const;
const ACCESS = oneOf<0 | 1 | 2>([0, 1, 2]);

/** The schema of CPU and memory. */
export const RESOURCES = object<ComputeInstanceResources>({
  cores: required(integer({ min: 1 }), STOPS),
  memory: required(decimal({ min: 0.5, unit: 'GB' }), STOPS),
  coreFraction: optional(oneOf<YandexCoreFraction>([5, 20, 50, 100]), { ...STOPS, platformDefault: '100' }),
  gpus: optional(integer({ min: 0 }), STOPS),
});

/** The schema of the metadata options. */
export const METADATA_OPTIONS = object<ComputeInstanceMetadataOptions>({
  gceHttpEndpoint: optional(ACCESS),
  gceHttpToken: optional(ACCESS),
  awsV1HttpEndpoint: optional(ACCESS),
  awsV1HttpToken: optional(ACCESS),
});

/** The schema of the placement policy. */
export const PLACEMENT_POLICY = object<ComputeInstancePlacementPolicy>({
  placementGroupId: optional(ID, STOPS),
  placementGroupPartition: optional(integer({ min: 0 }), STOPS),
  hostAffinityRules: optional(
    blocks(
      object<ComputeInstancePlacementPolicyHostAffinityRules>({
        key: required(ID),
        op: required(oneOf<'IN' | 'NOT_IN'>(['IN', 'NOT_IN'])),
        values: required(list(ID, { minItems: 1 })),
      }),
    ),
    STOPS,
  ),
});

/** The schema of the scheduling policy. */
export const SCHEDULING_POLICY = object<ComputeInstanceSchedulingPolicy>({
  preemptible: optional(FLAG, { ...STOPS, platformDefault: 'false' }),
});
