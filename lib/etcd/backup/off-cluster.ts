import type { Diagnostic } from '../../core/errors/diagnostic';
import type { Schema } from '../../core/schema/schema';
import { instance, integer, object, optional, required } from '../../core/schema/schema';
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
  /** An existing folder for temporary files. */
  readonly temporary: string;
  /** The name of this cluster's backups in the storage. */
  readonly label: string;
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
 * removed.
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
