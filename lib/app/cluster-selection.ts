import { basename, dirname } from 'node:path';

import type { IConstruct } from 'constructs';

import type { Finding } from '../core';
import { markedClusterOf } from '../topology/cluster-mark';
import { memberIdOf, nameOf } from '../topology/cluster-name';
import { PLAN_FOLDER, PLAN_OUTPUT } from './planned-app';
import type { OutputRequest } from './planned-app';
import { chartLabel } from './synth/manifests';
import { manifestsFolderOf, namedClusters } from './synth/manifests-folders';
import type { PendingFile } from './synth/pending-file';
import type { OutputFolder } from './synth/rendered-file';

/** The clusters of an app whose files a run writes, and whose secrets it reads. */
export class ClusterSelection {
  /** Everything, unless a command runs the program. */
  public static ofRun(app: IConstruct): ClusterSelection {
    const all = namedClusters(app);
    const { [PLAN_FOLDER]: folder, [PLAN_OUTPUT]: output } = process.env;
    if (!folder) return new ClusterSelection(all, undefined);
    if (!output) return new ClusterSelection(all, []);
    const request = JSON.parse(output) as OutputRequest;
    if (request === 'all') return new ClusterSelection(all, undefined);
    const named = typeof request === 'object' ? all.filter((cluster) => request.includes(nameOf(cluster))) : [];
    // The other charts of an app with one cluster are most likely for that cluster.
    const isWholeApp = all.length === 1 && (request === 'the only one' || named.length === 1);
    return new ClusterSelection(all, isWholeApp ? undefined : named);
  }

  /** @param chosen Undefined for the whole app. */
  private constructor(
    private readonly all: readonly IConstruct[],
    private readonly chosen: readonly IConstruct[] | undefined,
  ) {}

  public get isWholeApp(): boolean {
    return this.chosen === undefined;
  }

  public get isEmpty(): boolean {
    return this.chosen?.length === 0;
  }

  /** Whether a construct belongs to one of the clusters. */
  public has(construct: IConstruct): boolean {
    return this.chosen?.includes(markedClusterOf(construct)!) ?? true;
  }

  /** The files of the clusters, and the indexes of the app, which come from no construct. */
  public filterFiles(files: readonly PendingFile[]): readonly PendingFile[] {
    if (this.isWholeApp) return files;
    const own = files.filter(({ sources }) => sources.every((source) => this.has(source)));
    const hasStacks = own.some(({ folder, sources }) => folder === 'terraform' && sources.length > 0);
    return own.filter(({ folder }) => hasStacks || folder !== 'terraform');
  }

  /** Leaves out the warnings about other clusters. */
  public filterWarnings(warnings: readonly Finding[]): readonly Finding[] {
    return warnings.filter(({ scope }) => markedClusterOf(scope) === undefined || this.has(scope));
  }

  /**
   * Tells which files of an earlier synth the run may remove. All others stay as they are.
   *
   * @param files Every file of the app.
   */
  public ownership(files: readonly PendingFile[]): (folder: OutputFolder, path: string) => boolean {
    const { chosen } = this;
    if (chosen === undefined) return () => true;
    const current = new Map(files.map((file) => [`${file.folder}/${file.path}`, file]));
    const written = new Set(this.filterFiles(files));
    return (folder, path) => {
      const file = current.get(`${folder}/${path}`);
      return file === undefined ? chosen.some((cluster) => this.isFileOf(cluster, folder, path)) : written.has(file);
    };
  }

  /** A file that the program no longer produces has no construct, so only its path tells its cluster. */
  private isFileOf(cluster: IConstruct, folder: OutputFolder, path: string): boolean {
    if (folder === 'files') return path.startsWith(`${nameOf(cluster)}/`);
    if (folder === 'terraform') {
      const prefixOf = (one: IConstruct): string => `stacks/${memberIdOf(one, '')}`;
      const isCloser = (other: IConstruct): boolean =>
        path.startsWith(prefixOf(other)) && prefixOf(other).length > prefixOf(cluster).length;
      return path.startsWith(prefixOf(cluster)) && !this.all.some(isCloser);
    }
    const label = /^(?:\d{4}-)?(.+?)(?:-secrets)?\./.exec(basename(path))?.[1];
    if (dirname(path) === '.') return label === chartLabel(cluster);
    const own = manifestsFolderOf(cluster);
    const isShared = this.all.some(
      (other) => other !== cluster && `${manifestsFolderOf(other)}/`.startsWith(`${own}/`),
    );
    return path.startsWith(`${own}/`) && !isShared;
  }
}
