import type { WantedDrift } from './drift';

/**
 * The environment variable by which `kvorum plan` asks a program for its plan: a private folder. No `ClusterApp` writes
 * its output then.
 */
export const PLAN_FOLDER = 'KVORUM_PLAN_FOLDER';

/** The file with what an app tells the command about itself. */
export const PLANNED_APP = 'app.json';

/** What an app tells the command about itself. */
export interface PlannedApp {
  /** The absolute path of the lock; null when the program compares nothing. */
  readonly lock: string | null;
  /** The folder in which a synth would write the files of the clusters, as the program names it. */
  readonly output: string;
  /** The codes of its errors. */
  readonly errors: readonly string[];
}

/** The environment variable by which `kvorum diff` asks for the objects as well. */
export const PLAN_OBJECTS = 'KVORUM_PLAN_OBJECTS';

/** The file with a list of `PlannedObjects`. */
export const PLANNED_OBJECTS = 'objects.json';

/** The objects of a cluster as they would be written, with placeholders for secrets. */
export interface PlannedObjects {
  /** Its name; undefined for the objects outside all clusters. */
  readonly cluster: string | undefined;
  readonly manifests: Readonly<Record<string, unknown>>[];
  readonly drift: WantedDrift[];
}
