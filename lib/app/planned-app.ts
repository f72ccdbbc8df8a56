import type { WantedDrift } from './drift';
import type { StepPhase } from './synth/step-phases';

/**
 * The environment variable with the private folder in which `kvorum plan` requests a program's plan. If it is set, no
 * `ClusterApp` writes its output.
 */
export const PLAN_FOLDER = 'KVORUM_PLAN_FOLDER';

/** The environment variable with which a command requests output in addition to the plan: an `OutputRequest` as JSON. */
export const PLAN_OUTPUT = 'KVORUM_PLAN_OUTPUT';

/** The clusters whose output is requested. With `the only one`, an app with several clusters writes nothing. */
export type OutputRequest = 'all' | 'the only one' | readonly string[];

/** The environment variable with which `kvorum accept --from-cluster` requests a plan as if there were no lock. */
export const PLAN_WITHOUT_LOCK = 'KVORUM_PLAN_WITHOUT_LOCK';

/** The environment variable in which `kvorum apply` passes the values that charts generate, as JSON by cluster. */
export const PLAN_GENERATED = 'KVORUM_PLAN_GENERATED';

/** The file that contains a `PlannedApp`. */
export const PLANNED_APP = 'app.json';

/** The information about an app that the command needs. */
export interface PlannedApp {
  /** The version of the program's library. The command reads only the plan of its own version. */
  readonly library: string;
  /** The absolute path of the lock; null when the program compares nothing. */
  readonly lock: string | null;
  /** The folder to which a synth would write the clusters' files, as the program specifies it. */
  readonly output: string;
  /** The other output folders, by their names in the report. */
  readonly folders: { readonly manifests: string; readonly terraform: string };
  /** The steps of its clusters. Left out if a report has them. */
  readonly steps?: readonly StepPhase[];
  /** The constructs that write its objects. Left out if no output is written. */
  readonly constructs?: readonly ObjectConstruct[];
  /** The paths of the charts that belong to no cluster, and have objects. */
  readonly outsideCharts: readonly string[];
  /** The codes of its errors. */
  readonly errors: readonly string[];
}

/** An object, and the path of the construct that writes it. */
export interface ObjectConstruct {
  readonly cluster: string | undefined;
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly path: string;
  /** The path of the construct that has created it. The objects of a Helm chart share it. */
  readonly source: string;
  /** Whether that construct reads finished manifests, as `Helm`, `Include` and `Manifests` do. */
  readonly isRendered: boolean;
  /** The object with placeholders. Left out if it has no secret. */
  readonly redacted?: unknown;
}

/** The environment variable with which `kvorum diff` also requests the objects. */
export const PLAN_OBJECTS = 'KVORUM_PLAN_OBJECTS';

/** The file with a list of `PlannedObjects`. */
export const PLANNED_OBJECTS = 'objects.json';

/** The objects of a cluster as they would be written, with placeholders for secrets. */
export interface PlannedObjects {
  /** Its name; undefined for the objects outside all clusters. */
  readonly cluster: string | undefined;
  readonly manifests: Readonly<Record<string, unknown>>[];
  /** The path of the chart of each manifest. */
  readonly charts: string[];
  readonly drift: WantedDrift[];
}
