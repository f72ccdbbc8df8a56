import { existsSync, readFileSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';

import type { ClusterApp } from '../app/cluster-app';
import { openRuns, runbookFiles } from '../changes/journal';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { contradicts, OWNER_EXTENSION, ownerOf, readOwner, serializeOwner } from '../changes/owner';
import type { WrittenPlan } from '../changes/written-plan';
import { planOf } from '../changes/written-plan';
import type { ClusterContext } from '../roles/cluster-context';
import type { RunbookFile } from '../runbooks/file';

/**
 * Runbook runs that were started from an earlier synth's output. Their journals are the only record of them, so the new
 * output depends on the existing files while a run is in progress.
 */
export class EarlierRuns {
  /** The runbooks that have changed something in the cluster and have not finished. */
  public readonly open: readonly string[];
  /** The runbook folder as shown in messages, because reports contain no absolute paths. */
  public readonly shownFolder: string;
  private readonly folder: string | undefined;

  public constructor({ chart, folder }: Pick<ClusterContext, 'chart' | 'folder'>) {
    const { kvorumOutdir, _formerKvorumOutdir: former } = chart.node.root as Partial<ClusterApp>;
    const isMoving = former !== undefined && runbookFiles(join(former, folder)).some(isJournal);
    const source = isMoving ? former : kvorumOutdir;
    this.folder = source && join(source, folder);
    const output = kvorumOutdir ?? 'kvorum.out';
    this.shownFolder = join(isAbsolute(output) ? basename(output) : output, folder, 'runbooks');
    this.open = this.folder === undefined ? [] : openRuns(this.folder);
  }

  /** The script and the documents of an unfinished run, and a file that says which cluster it is for. */
  public filesOf(runbook: string): readonly RunbookFile[] {
    const kept = this.files().filter((name) => /\.(?:sh|md)$/.test(name) && name.startsWith(`${runbook}.`));
    if (kept.length === 0) return [];
    const owner = serializeOwner(readOwner(this.folder!, runbook));
    return [
      ...kept.map((name) => ({ name, text: () => this.read(name) })),
      { name: runbook + OWNER_EXTENSION, text: () => owner },
    ];
  }

  /** Whether an unfinished run is for this cluster, and not for another one with the same output folder. */
  public isFor(runbook: string, deployed: ClusterRecord | undefined): boolean {
    return deployed !== undefined && !contradicts(readOwner(this.folder!, runbook), ownerOf(deployed));
  }

  /** The text of a file in the runbook folder. */
  private read(name: string): string {
    return readFileSync(join(this.folder!, 'runbooks', name), 'utf8');
  }

  /** The plan on disk, if a runbook was started with it. */
  public get plan(): WrittenPlan | undefined {
    const path = this.files().some(isJournal) && join(this.folder!, 'plan.json');
    return path !== false && existsSync(path) ? planOf(readFileSync(path, 'utf8')) : undefined;
  }

  private files(): readonly string[] {
    return this.folder === undefined ? [] : runbookFiles(this.folder);
  }
}

function isJournal(name: string): boolean {
  return name.endsWith('.journal');
}
