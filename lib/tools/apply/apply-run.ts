import { join } from 'node:path';

import type { Owner } from '../../changes/owner';
import { ownerOf, readOwner } from '../../changes/owner';
import { stringAt } from '../../core/schema/fields-at';
import { salvageLock } from '../accept/damaged-lock';
import type { DowngradeConsent } from '../accept/newer-release';
import { rejectNewerLock, rejectNewerRelease } from '../accept/newer-release';
import { masterAddresses, sshTarget } from '../kubeconfig/api-addresses';
import { confirmCluster, describeCopiedLock, rejectOtherOwner } from '../project/other-cluster';
import { CommandError, InterruptedError } from '../system/errors';
import type { Invocation } from '../system/invocation';
import { Kubectl } from '../system/kubectl';
import { APPLY_PID_FILE, takePidFile } from '../system/pid-file';
import type { Ask } from '../system/question';
import type { TextSink } from '../system/text-sink';
import { ApiAccess } from './access/api-access';
import type { MasterStates } from './access/master-locks';
import { MasterLocks } from './access/master-locks';
import type { ClusterOutput } from './cluster-output';
import { Journal } from './journal';
import { APPLIED_SECRET, AppliedSecret } from './record/applied-record';
import { RunLog } from './run-log';
import { prepareStepEnvironment } from './step-environment';
import type { FirstDeliveries, Selection } from './tasks/select-tasks';
import { NO_FIRST_DELIVERIES } from './tasks/select-tasks';
import { SkippedHosts } from './tasks/skipped-hosts';
import { StepCounter } from './tasks/step-counter';

const DEFAULT_WAIT_SECONDS = 3600;

/** The choices of the operator. */
export interface ApplyOptions extends DowngradeConsent {
  /** Whether to start without asking. */
  readonly yes: boolean;
  /** Whether to record a running cluster that is not in the lock, without asking. */
  readonly adopts: boolean;
  /** Whether to overwrite, without asking, an object that was never sent and a secret that was changed in the cluster. */
  readonly overwritesEdits: boolean;
  /** Whether to send a new password of a backup repository, or a new SSH key of the nodes, without asking. */
  readonly replacesCredentials: boolean;
  readonly skipsManifests: boolean;
  /** Whether to send changed objects without a server-side dry run. */
  readonly skipsServerCheck: boolean;
  /** Whether to run steps for which the plan has no row, too. */
  readonly runsAll: boolean;
  /** The IDs of steps that a person has done. */
  readonly done: readonly string[];
  readonly context: string | undefined;
  /** The address of the API for a kubeconfig that the run fetches. */
  readonly server: string | undefined;
  /** The value of `--wait`, in seconds. Without it, each wait has its own limit. */
  readonly waitSeconds: number | undefined;
  /** Asks on the terminal; undefined if there is none. */
  readonly ask: Ask | undefined;
  readonly invocation: Invocation;
  /** Runs the program again, with more environment variables. */
  readonly synthesize: (env?: NodeJS.ProcessEnv) => Promise<ClusterOutput>;
}

/** The options of a command that has none of `kvorum apply`'s flags. */
export const NO_CHOICES: Omit<ApplyOptions, 'invocation' | 'synthesize'> = {
  yes: false,
  allowsDowngrade: false,
  adopts: false,
  overwritesEdits: false,
  replacesCredentials: false,
  skipsManifests: false,
  skipsServerCheck: false,
  runsAll: false,
  done: [],
  context: undefined,
  server: undefined,
  waitSeconds: undefined,
  ask: undefined,
};

/** What the parts of one `kvorum apply`, `restore` or `destroy` share. */
export class ApplyRun {
  public readonly log: RunLog;
  public readonly steps: StepCounter;
  public readonly journal: Journal;
  public readonly skippedHosts: SkippedHosts;
  public readonly locks: MasterLocks;
  public readonly api: ApiAccess;
  /** Leads to the cluster once `api` has connected. */
  public readonly kubectl = new Kubectl(undefined);
  /** Whether the run has started a step. */
  public hasStarted = false;
  /** Whether the run has written the lock. */
  public hasRecorded = false;
  /** Set when the change is reviewed. */
  public firstDeliveries: FirstDeliveries = NO_FIRST_DELIVERIES;
  /** The cluster that this run's last synth has written the output for. */
  private owner: Owner;
  private readonly releasePidFile: () => void;

  /** @throws CommandError if another run uses the cluster's folder. */
  public constructor(
    public cluster: ClusterOutput,
    public readonly options: ApplyOptions,
    out: TextSink,
    private readonly command: 'apply' | 'restore' | 'destroy' = 'apply',
  ) {
    const { folder, wanted } = cluster;
    this.owner = readOwner(folder);
    this.journal = new Journal(cluster, command);
    this.skippedHosts = new SkippedHosts(this.journal.unfinished, options.runsAll);
    this.releasePidFile = takePidFile(join(folder, APPLY_PID_FILE), '`kvorum apply`');
    this.log = new RunLog(join(folder, `${command}.log`), out, Object.keys(wanted.hosts));
    this.steps = new StepCounter(this.log);
    const etcdData = stringAt((cluster.deployed ?? cluster.wanted).fields, 'kubeadm localEtcd.dataDir', 'value');
    this.locks = new MasterLocks(this.log, (address) => sshTarget(this.cluster, address), etcdData);
    this.api = new ApiAccess(cluster, options.context, options.server, this.log, () => this.holdMasters(), this.locks);
  }

  /** What decides which steps are needed now, besides the plan. */
  public get selection(): Selection {
    return { ...this.options, unfinished: this.journal.unfinished, firstDeliveries: this.firstDeliveries };
  }

  /** How long to wait for something, in seconds: `--wait`, or else the usual limit. */
  public waitLimit(usual = DEFAULT_WAIT_SECONDS): number {
    return this.options.waitSeconds ?? usual;
  }

  /** Runs the program again, because its output depends on the lock. */
  public async synthesize(env?: NodeJS.ProcessEnv): Promise<void> {
    this.cluster = await this.log.during('running the program', [], () => this.options.synthesize(env));
    this.owner = readOwner(this.cluster.folder);
  }

  /** @throws CommandError if the files of a step are another cluster's by now. */
  public checkOutput(step?: string): void {
    rejectOtherOwner(this.cluster.folder, this.owner, step);
  }

  /**
   * Locks the masters of the lock and of the program.
   *
   * @param asksForKeys Whether ssh may ask about unknown host keys, if there is a terminal.
   */
  public holdMasters(asksForKeys = false): Promise<MasterStates> {
    const { name, deployed, wanted } = this.cluster;
    const addresses = [deployed ?? wanted, wanted].flatMap((record) => masterAddresses(record, name));
    return this.locks.hold(addresses, asksForKeys && this.options.ask !== undefined);
  }

  /**
   * Reads the cluster's own record.
   *
   * @returns Undefined if the user may not read it.
   * @throws CommandError if the cluster is unreachable, or a newer release has stored the record.
   */
  public readSecret(): AppliedSecret | undefined {
    const secret = AppliedSecret.read(this.kubectl);
    rejectNewerRelease(APPLIED_SECRET, secret?.release, this.options);
    return secret;
  }

  /** Asks a question on the terminal. Without one the answer is no. */
  public agrees(question: string): boolean {
    return this.options.ask?.(question, 'no', ['yes', 'no']) === 'yes';
  }

  /** Asks for the consent to overwrite what others may have edited. `--overwrite-edits` gives it, and `--yes` does not. */
  public allowsOverwriting(question: string): boolean {
    return this.options.overwritesEdits || (!this.options.yes && this.agrees(question));
  }

  /** @throws CommandError unless the operator wants the listed steps. */
  public confirm(): void {
    if (this.options.yes || this.agrees(`Apply this to ${this.cluster.name}?`)) return;
    const hint = this.options.ask === undefined ? ': there is no terminal to ask on. To go on, add --yes' : '';
    throw new CommandError(`nothing was changed${hint}`);
  }

  /** Does the work of the command, and then frees the locks. */
  public async perform(work: () => Promise<number>): Promise<number> {
    const { invocation, waitSeconds } = this.options;
    const restoreEnvironment = prepareStepEnvironment(invocation.runPrefix, waitSeconds, this.log.style);
    try {
      this.log.note(`\n--- ${new Date().toISOString()} kvorum ${this.command} ${this.cluster.name}\n`);
      rejectNewerLock(salvageLock(this.cluster.lockPath).lock, this.cluster.lockPath, this.options);
      const doubt = describeCopiedLock(this.cluster);
      if (doubt !== undefined) confirmCluster(doubt, ownerOf(this.cluster.deployed!), this.log);
      await this.api.avoidOtherAddresses();
      return await work();
    } catch (e) {
      this.log.note(`${(e as Error).message}\n`);
      if (e instanceof InterruptedError) this.log.write(`\nInterrupted. To continue, run:\n  ${invocation.command}\n`);
      throw e;
    } finally {
      if (this.hasRecorded) this.log.write(`Commit ${this.cluster.lockPath}.\n`);
      await this.locks.release();
      this.api.close();
      restoreEnvironment();
      this.releasePidFile();
    }
  }
}
