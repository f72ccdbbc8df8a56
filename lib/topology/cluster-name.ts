import type { IConstruct } from 'constructs';

import { markedClusterOf } from './cluster-mark';

/** What the program and the lock say about a cluster's name and folder. */
export interface ClusterNaming {
  /** Its prop `name`. Undefined if it is named after its construct. */
  readonly name: string | undefined;
  /** The folder of its manifests below the app's `outdir`, where `.` is `outdir` itself. Undefined for the default. */
  readonly manifestsFolder: string | undefined;
  /** Whether the lock has the cluster. */
  readonly isDeployed: boolean;
}

/** A name that a cluster takes in a place which other clusters may use too. */
export interface NameClaim {
  /** The place in a message: `the cloud folder b1g...`. */
  readonly place: string;
  /** What tells the place and the name from all others. It is never shown. */
  readonly key: string;
}

const NAMING = Symbol.for('kvorum/ClusterNaming');
const claims = new WeakMap<IConstruct, (() => NameClaim | undefined)[]>();

export function setNaming(cluster: IConstruct, naming: ClusterNaming): void {
  Object.defineProperty(cluster, NAMING, { value: naming });
}

/** Undefined for anything but a `MultiMasterCluster`. */
export function namingOf(construct: IConstruct): ClusterNaming | undefined {
  return (construct as { [NAMING]?: ClusterNaming })[NAMING];
}

/** A cluster's name in commands, in the lock, and as the folder of its files. */
export function nameOf(cluster: IConstruct): string {
  return namingOf(cluster)?.name ?? cluster.node.path;
}

/** A cluster's name in the cloud and in backups. It differs from `nameOf` only for a nested cluster without a `name`. */
export function shortNameOf(cluster: IConstruct): string {
  return namingOf(cluster)?.name ?? cluster.node.id;
}

/** The ID of a cluster's stack or secrets chart, which is a child of the app. */
export function memberIdOf(cluster: IConstruct, id: string): string {
  return `${nameOf(cluster).replaceAll('/', '-')}-${id}`;
}

/** A cluster's name as one part of a path, on the operator's machine and in backup storage. */
export function safeClusterName(name: string): string {
  return name.replace(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '') || 'cluster';
}

/** Makes the synth reject a second cluster with the same claim as the cluster of this construct. */
export function claimName(scope: IConstruct, claim: () => NameClaim | undefined): void {
  const cluster = markedClusterOf(scope);
  if (cluster !== undefined) claims.set(cluster, [...(claims.get(cluster) ?? []), claim]);
}

export function claimsOf(cluster: IConstruct): readonly NameClaim[] {
  return (claims.get(cluster) ?? []).flatMap((claim) => claim() ?? []);
}

/** The claim of machines whose names begin with a prefix. */
export function cloudFolderClaim(folder: string | undefined, prefix: string): NameClaim {
  const place = folder === undefined ? "the provider's default cloud folder" : `the cloud folder ${folder}`;
  return { place, key: `${place}\0${prefix}` };
}
