import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { isMachineConfigRow } from '../../../changes/compare/deliveries';
import { hostOfTarget } from '../../../changes/compare/platform-rules';
import type { Row } from '../../../changes/target';
import { PLATFORMS } from '../../../plan/compare-clusters';
import type { CommandLine } from './command-line';
import type { Task } from './tasks';

/** The workers that the steps of a run go on without, because they do not answer. */
export class SkippedHosts {
  /**
   * @param unfinished The IDs of the steps that an earlier run has left unfinished.
   * @param runsAll Whether steps run without a row in the plan.
   */
  public constructor(
    private unfinished: readonly string[],
    private readonly runsAll: boolean,
  ) {}

  /** Adds steps that a run in another checkout has left unfinished. */
  public addUnfinished(ids: readonly string[]): void {
    this.unfinished = [...this.unfinished, ...ids];
  }

  /** Whether a run here or in another checkout has left a step unfinished. */
  public isUnfinished(id: string): boolean {
    return this.unfinished.includes(id);
  }

  /** Their names, as the last command that has tried all hosts has listed them. */
  public get names(): readonly string[] {
    const folder = process.env.KVORUM_RUN_FOLDER;
    if (folder === undefined) return [];
    const file = join(folder, 'skipped-hosts');
    return existsSync(file) ? (readFileSync(file, 'utf8').match(/\S+/g) ?? []) : [];
  }

  /** Whether a row has to wait until one of them is back. */
  public holdsUp(row: Row): boolean {
    if (row.delivery !== 'host update' || (row.target.type !== 'host' && !isMachineConfigRow(row))) return false;
    return this.names.includes(hostOfTarget(row.target, PLATFORMS) ?? '');
  }

  /**
   * Those for which a task may have had more to do than the plan shows. An interrupted run may have given them a change
   * that has been reverted since.
   */
  public withUnplannedWork({ id, listChanges }: Task): readonly string[] {
    return listChanges !== undefined && (this.runsAll || this.isUnfinished(id)) ? this.names : [];
  }

  /** A step's condition, without their Nodes. */
  public narrowCondition(command: CommandLine): CommandLine {
    const nodes = new Set(this.names.map((name) => `node/${name}`));
    return { ...command, words: command.words.filter((word) => !nodes.has(word)) };
  }
}
