import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';

import type { WrittenPlan } from '../changes/written-plan';
import { isOpenRun } from '../changes/journal';
import type { ClusterContext } from '../roles/cluster-context';
import { planOf } from '../changes/written-plan';

const JOURNAL = '.journal';

/**
 * Runbook runs that were started from an earlier synth's output. Their journals are the only record of them, so the new
 * output depends on the existing files while a run is in progress.
 */
export class EarlierRuns {
  /** The runbooks that have changed something in the cluster and have not finished. */
  public readonly open: readonly string[];
  /** The runbook folder as shown in messages, because reports contain no absolute paths. */
  public readonly shownFolder: string;
  private readonly journals: readonly string[];
  private readonly folder: string | undefined;

  public constructor({ chart, folder }: Pick<ClusterContext, 'chart' | 'folder'>) {
    const { kvorumOutdir } = chart.node.root as { readonly kvorumOutdir?: unknown };
    this.folder = typeof kvorumOutdir === 'string' ? join(kvorumOutdir, folder) : undefined;
    const output = typeof kvorumOutdir === 'string' ? kvorumOutdir : 'kvorum.out';
    this.shownFolder = join(isAbsolute(output) ? basename(output) : output, folder, 'runbooks');
    const names = this.files().filter((name) => name.endsWith(JOURNAL));
    this.journals = names.map((name) => name.slice(0, -JOURNAL.length));
    this.open = this.journals.filter((name) => isOpenRun(this.read(`${name}${JOURNAL}`)));
  }

  /** The scripts and documents of the unfinished runs. */
  public get openFiles(): readonly string[] {
    if (this.open.length === 0) return [];
    return this.files().filter((name) => /\.(?:sh|md)$/.test(name) && this.open.includes(name.split('.', 1)[0]!));
  }

  /** The text of a file in the runbook folder. */
  public read(name: string): string {
    return readFileSync(join(this.folder!, 'runbooks', name), 'utf8');
  }

  /** The plan on disk, if a runbook was started with it. */
  public get plan(): WrittenPlan | undefined {
    const path = this.journals.length > 0 && join(this.folder!, 'plan.json');
    return path !== false && existsSync(path) ? planOf(readFileSync(path, 'utf8')) : undefined;
  }

  private files(): readonly string[] {
    const folder = this.folder && join(this.folder, 'runbooks');
    return folder === undefined || !existsSync(folder) ? [] : readdirSync(folder).sort();
  }
}
