import type { Effect } from './model/effects';
import type { RunbookText } from './text';

/**
 * Where a command runs.
 *
 * - `host`: on each host of the step.
 * - `serving`: on a master whose etcd member is part of the quorum. The script finds one.
 * - `workstation`: on the machine that has the runbook.
 */
export type CommandPlace = 'host' | 'serving' | 'workstation';

/**
 * A command of a step. The document and the script use the same text. Both provide these shell variables: `host` and
 * `address` of the host on which it runs, and the runbook's options.
 */
export interface RunbookCommand {
  /** Where it runs. */
  readonly on: CommandPlace;
  /** The bash code. */
  readonly run: string;
  /**
   * The variable that captures its output for later commands.
   *
   * @default - the output is shown to the operator
   */
  readonly prints?: string;
}

/** A file that a step copies between the workstation and a host. The paths are shell expressions. */
export interface RunbookCopy {
  /**
   * `send`: to each host of the step. `fetch from host`: from the step's host. `fetch`: from the serving master on
   * which the previous command ran.
   */
  readonly copy: 'send' | 'fetch' | 'fetch from host';
  /** Its path on the host. */
  readonly path: string;
  /** Its path on the workstation. */
  readonly local: string;
}

/** The etcd member counts at the worst moment of a step. */
export interface QuorumLine {
  /** How many members vote. */
  readonly voters: number;
  /** How many voting members are live. */
  readonly live: number;
  /** How many must be live for etcd to accept writes. */
  readonly needed: number;
}

/** A step of a runbook. */
export interface Step {
  /** Its name in the plan: lower-case letters, digits, hyphens and dots. */
  readonly id: string;
  /** The kind of step. Steps of one kind have the same commands, and differ in their hosts. */
  readonly kind: string;
  /** A one-line title. */
  readonly title: RunbookText;
  /** The hosts on which it runs: names, shell variables (`$dead`), `serving` or `workstation`. */
  readonly hosts: readonly string[];
  /** The commands, in order. Empty if the step only waits, or is manual. */
  readonly commands: readonly (RunbookCommand | RunbookCopy)[];
  /**
   * The check for whether it is done: bash code for the workstation that prints `yes`, `yes: REMARK`, `no`, or `no:
   * REASON`. Any other output means unknown, and never lets a step pass. `$1` is the host, and `on HOST` runs its
   * standard input there. With `yes: skipped: REASON`, a host that had nothing to do is reported as skipped, and not as done.
   */
  readonly question: string;
  /**
   * Bash code for the workstation that runs when the commands have failed twice, with their error in `$reason`. If it
   * succeeds, the script continues without the step; if it also sets `again`, from the first step. If it returns 75,
   * the commands are repeated. With any other exit code the script stops.
   *
   * @default - the commands are repeated until the time is up
   */
  readonly fallback?: string;
  /**
   * Bash code for the workstation that prints a line about why the step may be taking long. `$1` is its first host. After 45 seconds,
   * it follows each progress line, even while the commands run.
   *
   * @default - the progress line says only what the script is doing
   */
  readonly diagnosis?: string;
  /**
   * The messages that its code prints with `tell`, so that the script has their translations.
   *
   * @default - none
   */
  readonly messages?: readonly RunbookText[];
  /** What the operator should see when it is done. With `isByHand`, the operator's task. */
  readonly expect: RunbookText;
  /**
   * Whether the step is manual, so that the script only waits.
   *
   * @default false
   */
  readonly isByHand?: boolean;
  /**
   * Bash code for the workstation that prints what the operator has to type, if that depends on the running cluster.
   *
   * @default - `expect` has all the instructions
   */
  readonly toType?: string;
  /**
   * Bash code for the workstation that does a manual step in the operator's terminal, if the script has set
   * `is_interactive`. It runs once, in place of printing the task. `$1` is the host, and `$2` the task.
   * In a step that is not manual, it runs even without `is_interactive`.
   *
   * @default - the script prints the task, and waits
   */
  readonly interactive?: string;
  /**
   * A command with which the operator can inspect the result, on the step's first host.
   *
   * @default - nothing to type
   */
  readonly look?: string;
  /** How long to wait for it, in seconds. */
  readonly seconds: number;
  /**
   * How long it took on a real cluster.
   *
   * @default - it depends
   */
  readonly takes?: string;
  /** How to roll back from here, or a note that there is no rollback. */
  readonly back: RunbookText;
  /**
   * The phrase that the operator must type to confirm an irreversible step, as a shell expression.
   *
   * @default - no confirmation
   */
  readonly confirm?: string;
  /** Its effects on the cluster, which the proof of the plan uses. */
  readonly effects: readonly Effect[];
  /**
   * Whether it changes nothing in the cluster. A run that did only such steps has left everything unchanged.
   *
   * @default false
   */
  readonly isHarmless?: boolean;
  /**
   * Whether its commands on its hosts change their configuration permanently: files, binaries, or which services are enabled.
   * A host that keeps a record of what was delivered to it then records the change.
   *
   * @default false
   */
  readonly changesHost?: boolean;
  /**
   * Whether it runs on one host at a time.
   *
   * @default - on all of its hosts at once
   */
  readonly isInTurn?: boolean;
  /**
   * Whether it drains its host. The script then checks the disruption budgets first, and uncordons the node if the step
   * is interrupted.
   *
   * @default false
   */
  readonly isDrain?: boolean;
  /**
   * What it does to SSH connections through its hosts. The script checks first whether one of them is its jump host.
   *
   * - `cutoff`: the machine is deleted, wiped, or stopped by a program that needs the connection. The script does not start.
   * - `brief`: it is rebooted or reset, and the script can wait for it. The script warns.
   *
   * @default - nothing
   */
  readonly outage?: 'cutoff' | 'brief';
  /**
   * Whether it is about etcd members. Masters whose etcd runs on separate machines do not need it.
   *
   * @default false
   */
  readonly isOfEtcd?: boolean;
  /**
   * The etcd member counts at its worst moment. The proof fills this in.
   *
   * @default - not proven yet
   */
  readonly quorum?: QuorumLine;
}

/**
 * The ids of harmless steps, in journals of any release: a run that began only these has left nothing to finish.
 * `status.sh` gives the pattern to awk.
 */
export const HARMLESS_STEP_IDS =
  /^(tools|(final-)?backup|prepare|keys|etcd-image|raft-snapshot|copy-[0-9]+|edits-.+|remove-file)$/;

/** A host in the text of a step: its name and address, or the shell variables that hold them. */
export interface Machine {
  /** `master-2` or `$dead`. */
  readonly name: string;
  /** `10.0.0.12` or `$dead_address`. */
  readonly address: string;
}

/** The id of a step for one host. If the host is only named when the script runs, there is only one such step. */
export function stepId(action: string, { name }: Machine): string {
  return name.startsWith('$') ? action : `${action}-${name}`;
}
