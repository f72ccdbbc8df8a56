import type { ApiObject } from 'cdk8s';

import type { ClusterRecord, RecordedField } from '../changes/lock/cluster-record';
import type { ShownValues } from '../changes/lock/shown-values';
import type { UnknownPart } from '../changes/lock/unknown-parts';
import type { ApiRoute } from '../topology/api-route';

/**
 * What a strategy records in the lock, so that later synths can tell what a change does to the running cluster. Without
 * secrets.
 */
export interface ClusterDescription {
  /**
   * The version of the distribution, or of its Kubernetes.
   *
   * @default - unknown
   */
  readonly version?: string;
  /**
   * The Kubernetes minor version that results from the program, if the platform can choose it: `1.34`.
   *
   * @default - it is one of the fields, or unknown
   */
  readonly kubernetes?: string;
  /**
   * Its part of the API request route, for the cluster diagram and the table of survivable failures.
   *
   * @default - none
   */
  readonly route?: ApiRoute;
  /**
   * Fields whose change affects more than an object, by object and property: `NodeGroup/worker spec.kubelet.maxPods`.
   *
   * @default - none
   */
  readonly fields?: Readonly<Record<string, RecordedField>>;
  /**
   * The fields that the strategy compares, by kind, whether or not the cluster sets them: `{ NodeGroup:
   * ['spec.kubelet'] }`. With this, a later release that compares more fields does not mistake them for changes.
   *
   * @default - a field that is missing in the lock counts as not set
   */
  readonly tracked?: Readonly<Record<string, readonly string[]>>;
  /**
   * Values and objects that only a runbook can change, by the name of the runbook, then by object and property. They
   * are held back until it is done. For a whole object, there is no property in the name, and the value is its
   * manifest.
   *
   * @default - none
   */
  readonly held?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /**
   * The Pod network, if its objects are in no chart.
   *
   * @internal
   */
  readonly _network?: ClusterRecord['network'];
  /**
   * The values behind the digests of its fields and of its Pod network.
   *
   * @internal
   */
  readonly _shown?: readonly ShownValues[];
  /**
   * The fields that the lock lists as unknown, and that the program cannot fill in either.
   *
   * @internal
   */
  readonly _unknown?: readonly UnknownPart[];
  /**
   * The keys of the fields that a new cluster has only by default.
   *
   * @internal
   */
  readonly _defaulted?: readonly string[];
  /**
   * Whether an object may have been taken over with a running cluster, so that another tool may own it.
   *
   * @internal
   */
  readonly _mayBeImported?: (object: ApiObject) => boolean;
  /**
   * Rewrites the JSON of a file or a machine config before its digest is computed.
   *
   * @internal
   */
  readonly _normalize?: (json: string) => string;
}
