import type { Chart } from 'cdk8s';

/** A file that a revision adds to the output. */
export interface RevisionFile {
  /** Its path below the output folder for files. */
  readonly path: string;
  /** The object in it. */
  readonly manifest: unknown;
}

/** Manifests that are written in place of some objects of a chart. */
export interface ManifestRevision {
  /**
   * Returns the manifest to write instead of one that the program produces.
   *
   * @returns Another manifest, the same one, or undefined to leave it out.
   */
  readonly written: (manifest: unknown) => unknown;
  /** Manifests to write in addition to the program's. Called after all of the program's manifests were processed. */
  readonly others: () => readonly unknown[];
  /** Files to write in addition to the manifests. Called last. */
  readonly files: () => readonly RevisionFile[];
}

const revisions = new WeakMap<Chart, () => ManifestRevision>();

/**
 * Makes ClusterApp write revised manifests for a chart. Rules and checks still see what the program produces. Secrets
 * are opaque values in these manifests.
 *
 * @param revise Called once per synth, after every object is rendered.
 * @internal
 */
export function reviseManifests(chart: Chart, revise: () => ManifestRevision): void {
  revisions.set(chart, revise);
}

/**
 * The revision that replaces some of a chart's manifests. Undefined for most charts.
 *
 * @internal
 */
export function revisionOf(chart: Chart): ManifestRevision | undefined {
  return revisions.get(chart)?.();
}
