import type { Chart } from 'cdk8s';
import type { Construct } from 'constructs';

import type { ClusterRecord } from '../changes/lock/cluster-record';
import type { Host } from '../topology/host';
import type { Replicas } from '../topology/quorum';

/**
 * The cluster as its strategies see it, and the owner of everything that they create: charts, stacks, files, machine
 * configs. If the cluster is rejected, all of it is removed, so that a program that catches the error can retry with
 * the same ids.
 */
export interface ClusterContext {
  /** The cluster's own chart, for objects without secrets. */
  readonly chart: Chart;
  /** The cluster's name in the cloud and in backups: its prop `name`, or else the id of its chart. */
  readonly name: string;
  /**
   * The folder of the cluster's output files. It is its name, or the path of its construct if it is nested in another
   * one and has no prop `name`.
   */
  readonly folder: string;
  /** Number of masters, as in the props. */
  readonly replicas: Replicas;
  /** Number of masters. */
  readonly masters: number;
  /** Whether a small third node runs the third etcd member. */
  readonly arbiter: boolean;
  /**
   * The master on which the control plane starts, and which the others join; undefined before the infrastructure has
   * returned its hosts, or if it has none. The prop `firstMaster` of the cluster selects it.
   */
  readonly firstMaster: Host | undefined;
  /** `caFile` of the distribution, for endpoints that verify the API servers. */
  readonly caFile?: string | undefined;
  /** The cluster as recorded in the lock; undefined if the lock does not have it. */
  readonly deployed: ClusterRecord | undefined;
  /**
   * Whether the cluster writes runbooks.
   *
   * @internal
   */
  readonly _hasRunbooks?: boolean;
  /**
   * The folder of its manifests below `outdir`, or `.`. It is final only during the synth.
   *
   * @internal
   */
  readonly _manifestsFolder?: string;
  /** The second chart of the cluster, for objects with secrets. It is created at the first call. */
  secretsChart(): Chart;
  /**
   * Creates a Terraform stack that belongs to the cluster. It is a child of the app, as cdktf requires.
   *
   * @param id Its id, which is prefixed with the cluster's name: `network` becomes `prod-network`.
   * @returns A cdktf TerraformStack. cdktf is loaded on the first call.
   * @throws KV2203 if cdktf is not installed, KV1008 if the id is already used.
   */
  stack(id: string): Construct;
  /**
   * Adds a construct outside the chart to the cluster, such as a stack of your own class or another chart. It is then
   * included in the cluster's checks, and removed if the cluster is rejected.
   *
   * @param construct The construct, created while one of the strategy's methods runs.
   */
  adopt(construct: Construct): void;
  /**
   * The address of a host, for files that need it at synth.
   *
   * @param host The host.
   * @param purpose The file or setting that needs it, for the error: `the peers of keepalived`.
   * @throws KV2201 when it is known only after apply, or not at all.
   */
  fixedAddressOf(host: Host, purpose: string): string;
}
