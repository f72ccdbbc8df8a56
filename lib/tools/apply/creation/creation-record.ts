import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { describeChange } from '../../../changes/change-report';
import { SCALE_MASTERS } from '../../../changes/compare/changed-masters';
import type { Delivery } from '../../../changes/delivery';
import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import { POD_NETWORK } from '../../../changes/rows/pod-network';
import type { Row } from '../../../changes/target';
import { compareClusters } from '../../../plan/compare-clusters';
import { takeChanges } from '../../../plan/delivered-changes';
import { rejectNewerRelease } from '../../accept/newer-release';
import { isNodeOf } from '../../accept/running-state';
import { cloudPrefix } from '../../kubeconfig/api-addresses';
import { writeOutput } from '../../system/files';
import type { MasterStates } from '../access/master-locks';
import type { ApplyRun } from '../apply-run';
import { problemOf, stopOnProblems } from '../preflight';
import { packRecord, unpackRecord } from '../record/applied-record';
import { recordOfProgram } from '../record/record-changes';
import type { Task } from '../tasks/tasks';
import { tasksOf } from '../tasks/tasks';

export const CREATION_FILE = 'apply.creation';

/** The record with which an unfinished creation began in this output folder. */
export function readCreationRecord(folder: string): ClusterRecord | undefined {
  const file = join(folder, CREATION_FILE);
  return existsSync(file) ? unpackRecord(readFileSync(file, 'utf8')) : undefined;
}

/**
 * The record of the program with which a creation began. A cluster keeps the settings that it was formed with, so a
 * creation that is continued after an edit is planned against that record. It is kept next to the journal, and on the
 * masters for a run from another machine.
 */
export class CreationRecord {
  /** Undefined until the cluster has data from an earlier run. */
  public began: ClusterRecord | undefined;
  private readonly file: string;

  public constructor(private readonly run: ApplyRun) {
    this.file = join(run.cluster.folder, CREATION_FILE);
  }

  /** The edits of the program since the cluster was formed. */
  public get edits(): readonly Row[] {
    return this.began === undefined ? [] : compareClusters(this.began, this.run.cluster.wanted);
  }

  /**
   * Reads the record of an earlier run, if that run has left data.
   *
   * @throws CommandError if the program has an edit that the steps of a creation cannot make.
   */
  public async load(states: MasterStates): Promise<void> {
    const { cluster, journal, locks } = this.run;
    const creator = tasksOf(cluster).find(({ creates }) => creates)!;
    const withData = [...states.values()].flatMap((state) => (state.type === 'held' && state.hasData ? state : []));
    if (withData.length === 0 && !journal.isDone(creator.id)) return;
    this.began =
      (await locks.creationRecords()).map(unpackRecord).find(Boolean) ?? readCreationRecord(dirname(this.file));
    rejectNewerRelease('the record of the unfinished creation', this.began?.library, this.run.options);
    // The step repeats a `kubeadm init` that has failed, with the new settings but the old etcd data.
    const startsAgain = !creator.isManual && withData.length > 0 && withData.every((state) => state.hasFailedInit);
    // The step would install a second Pod network next to the first.
    const refused = this.edits.filter(
      ({ effect, target }) => effect === 'refused' || (target.name === POD_NETWORK && !startsAgain),
    );
    const early = startsAgain ? [] : await this.editsForLater();
    stopOnProblems([
      ...refused.map(
        (row) =>
          `${describeChange(row)}: the cluster was created with the first value, which cannot change. ` +
          'Revert this edit, or run `kvorum destroy` and start again',
      ),
      ...early.map(
        (row) =>
          `${describeChange(row)}: the cluster was created without this edit, which needs the runbook ${row.runbook}. ` +
          'Revert it until the creation has finished',
      ),
    ]);
    if (startsAgain) this.began = undefined;
  }

  /** Keeps the record on this machine, and returns it in the form for the masters. */
  public save(): string {
    const packed = packRecord(this.began ?? recordOfProgram(this.run.cluster));
    writeOutput(this.file, packed);
    return packed;
  }

  /** The record of the finished cluster. Edits that the tasks of this run have not delivered stay in the plan. */
  public result(tasks: readonly Task[]): ClusterRecord {
    const program = recordOfProgram(this.run.cluster);
    const ofTasks = tasks.flatMap(({ isManual, delivers }) => (isManual ? [] : (delivers ?? [])));
    // `load` has only let a runbook's rows pass if the steps make the same change.
    const delivered = new Set<Delivery>(['none', 'runbook', ...ofTasks]);
    const isDelivered = ({ delivery }: Row): boolean => delivered.has(delivery);
    return this.edits.every(isDelivered) ? program : takeChanges(this.began!, program, isDelivered).record;
  }

  public remove(): void {
    rmSync(this.file, { force: true });
  }

  /** The rows that need a runbook. Hosts that have not joined yet can be added, replaced and dropped without one. */
  private async editsForLater(): Promise<readonly Row[]> {
    const rows = this.edits.filter(({ effect }) => effect === 'needs a runbook');
    const ofHosts = new Set([
      SCALE_MASTERS,
      ...rows.flatMap(({ target, runbook }) => (target.type === 'host' ? runbook : [])),
    ]);
    const others = rows.filter(({ runbook }) => !ofHosts.has(runbook));
    return others.length < rows.length && (await this.keepsAllNodes()) ? others : rows;
  }

  private async keepsAllNodes(): Promise<boolean> {
    const { api, cluster } = this.run;
    // A platform's installer creates its masters only once.
    if (cloudPrefix(cluster.wanted) !== undefined) return false;
    if ((await problemOf(() => api.connect(true))).length > 0) return false;
    const { nodes } = await api.connect(true);
    return Object.entries(this.began!.hosts).every(([name, host]) => {
      const now = cluster.wanted.hosts[name];
      return (
        (now?.role === host.role && now.address === host.address) || !nodes.some((node) => isNodeOf(name, host, node))
      );
    });
  }
}
