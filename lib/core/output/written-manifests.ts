import type { Chart } from 'cdk8s';

/** A file that a revision adds to the output. */
export interface RevisionFile {
  /** Its path below the folder of output files. */
  readonly path: string;
  /** Its text. */
  readonly text: string;
}

/** Manifests that are written in place of some objects of a chart. */
export interface ManifestRevision {
  /**
   * The manifest to write for one that the program makes.
   *
   * @returns Another manifest, the same one, or undefined to leave it out.
   */
  readonly written: (manifest: unknown) => unknown;
  /** Manifests to write beside those that the program makes. Asked for after all of those. */
  readonly others: () => readonly unknown[];
  /** Files to write beside the manifests. Asked for last. */
  readonly files: () => readonly RevisionFile[];
}

const revisions = new WeakMap<Chart, () => ManifestRevision>();

/**
 * Has ClusterApp write other manifests of a chart than those that its objects render. Rules and checks still see what the program
 * makes. Objects with secrets are written as they are.
 *
 * @param revise Called once a synth, when every object is rendered.
 * @internal
 */
export function reviseManifests(chart: Chart, revise: () => ManifestRevision): void {
  revisions.set(chart, revise);
}

/**
 * The revision of a chart, which writes other manifests for some of its objects; undefined for most charts.
 *
 * @internal
 */
export function revisionOf(chart: Chart): ManifestRevision | undefined {
  return revisions.get(chart)?.();
}
