import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import type { Schema } from '../../core/schema/schema';
import { instance, integer, object, optional, required } from '../../core/schema/schema';
import { markedClusterOf } from '../../topology/cluster-mark';
import { safeClusterName, shortNameOf } from '../../topology/cluster-name';
import { validateImage } from '../image';
import type { ContainerSpec, VolumeMount } from '../jobs/pod';
import type { StorageAccess } from './storage-access';
import { validateEnvironment } from './storage-access';

/** A copy of a folder to or from storage outside the cluster. */
export interface Transport {
  /** Name of the container. */
  readonly container: string;
  /** The folder to copy, or to fill. */
  readonly folder: string;
  /** The mount of the folder. */
  readonly volumeMounts: readonly VolumeMount[];
  /**
   * An existing folder for temporary files. In a backup and a drill, its file `owner_*` contains the cluster's
   * identity, by which clusters that share a storage can keep their copies apart.
   */
  readonly temporary: string;
  /** The name of the backup in the storage. Other clusters may use the same one. */
  readonly label: string;
  /**
   * The cluster's name, safe for a path.
   *
   * @default - the construct is not part of a cluster
   */
  readonly cluster?: string;
  /**
   * The owner whose newest copy is fetched, as `fetch-backup --list` shows it.
   *
   * @default - the only one that fits
   */
  readonly owner?: string;
  /**
   * An image with `/bin/sh` and the BusyBox tools, for the scripts of a fetch.
   *
   * @default - the image of the storage's tool
   */
  readonly toolImage?: string;
}

/** Storage outside the cluster for backups: `ResticRepository`, `RcloneRemote`. */
export interface IOffClusterCopy {
  /** Whether the tool encrypts what it copies. */
  readonly encrypts: boolean;
  /** @internal */
  readonly _access?: StorageAccess;
  /** The containers that copy a folder to the storage. */
  copyTo(transport: Transport): readonly ContainerSpec[];
  /** The containers that fetch the newest copy. Its contents are then somewhere below the folder. */
  fetchNewest(transport: Transport): readonly ContainerSpec[];
}

/** The schema of an off-cluster storage prop. */
export const OFF_CLUSTER_COPY: Schema<IOffClusterCopy> = instance('a ResticRepository or an RcloneRemote', (value) => {
  const { copyTo, fetchNewest } = value as Partial<IOffClusterCopy>;
  return typeof copyTo === 'function' && typeof fetchNewest === 'function';
});

/**
 * Which off-cluster copies to keep: those that match one of the two rules. After a successful run, the others are
 * removed. Copies of other clusters stay, and so do those of kvorum 0.4.0 and earlier, whose owner is unknown.
 */
export interface CopyRetention {
  /** The number of the newest copies to keep. */
  readonly keep: number;
  /**
   * Also keep copies that are younger than this number of days.
   *
   * @default - only the number counts
   */
  readonly keepDays?: number;
}

/** The schema of `CopyRetention`. */
export const RETENTION = object<CopyRetention>({
  keep: required(integer({ min: 1, max: 100_000 })),
  keepDays: optional(integer({ min: 1, max: 36_500, unit: 'days' })),
});

/** Environment variables of a script. */
export type Variables = Readonly<Record<string, string>>;

/** The variables that pass the retention rules to a script. */
export function retentionVariables({ keep, keepDays = 0 }: CopyRetention): Variables {
  return { KEEP: String(keep), KEEP_DAYS: String(keepDays) };
}

/** The `cluster` of a construct's transports. */
export function clusterNameOf(scope: IConstruct): string | undefined {
  const cluster = markedClusterOf(scope);
  return cluster && safeClusterName(shortNameOf(cluster));
}

/** The name in the owner of copies whose backup is not part of a cluster. */
export const UNNAMED_CLUSTER = 'unnamed';

/** Validates the image and the variables of a tool. */
export function validateStorage({ image, environment }: Omit<StorageAccess, 'tool'>): readonly Diagnostic[] {
  return [...validateImage(image, 'image'), ...validateEnvironment(environment)];
}

/** The container of a tool. It gets its settings from a Secret. */
export function toolContainer(
  { container: name, volumeMounts, temporary }: Transport,
  { image, secretName }: { readonly image: string; readonly secretName: string },
  command: readonly string[],
  variables: Variables = {},
): ContainerSpec {
  const env = [
    { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    ...Object.entries({ TMPDIR: temporary, HOME: temporary, ...variables }).map(([key, value]) => ({
      name: key,
      value,
    })),
  ];
  return { name, image, command, volumeMounts, more: { env, envFrom: [{ secretRef: { name: secretName } }] } };
}
