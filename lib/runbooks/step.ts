import type { Effect } from './model/effects';
import type { RunbookText } from './text';

/**
 * The place in which a command is typed.
 *
 * - `host`: on each host of the step.
 * - `serving`: on a master whose etcd takes part in the majority. The script looks for one.
 * - `workstation`: where the runbook is.
 */
export type CommandPlace = 'host' | 'serving' | 'workstation';

/**
 * A command of a step. It is the same text in the document and in the script. Variables of the shell that both have: `host` and
 * `address` of the host on which it is typed, and the options of the runbook.
 */
export interface RunbookCommand {
  /** The place in which it is typed. */
  readonly on: CommandPlace;
  /** The lines, for bash. */
  readonly run: string;
  /**
   * The name of a variable that takes what it prints, for the commands after it.
   *
   * @default - its output is for people
   */
  readonly prints?: string;
}

/** A file that a step copies between the workstation and a host. Values are texts of the shell. */
export interface RunbookCopy {
  /**
   * `send`: to each host of the step. `fetch from host`: from it. `fetch`: from the serving master on which the command before it ran.
   */
  readonly copy: 'send' | 'fetch' | 'fetch from host';
  /** Its path on the host. */
  readonly path: string;
  /** Its path on the workstation. */
  readonly local: string;
}

/** etcd members at the worst moment of a step. */
export interface QuorumLine {
  /** How many members vote. */
  readonly voters: number;
  /** How many of them live. */
  readonly live: number;
  /** How many must live for etcd to take writes. */
  readonly needed: number;
}

/** A step of a runbook. */
export interface Step {
  /** Its name in the plan: lower-case letters, digits, hyphens and dots. */
  readonly id: string;
  /** The kind of step. Steps of one kind have the same commands, and differ in their hosts. */
  readonly kind: string;
  /** One line. */
  readonly title: RunbookText;
  /** The hosts on which it is done: names, variables of the shell (`$dead`), `serving` or `workstation`. */
  readonly hosts: readonly string[];
  /** The commands, in order. Empty where the step only waits, or a person does it. */
  readonly commands: readonly (RunbookCommand | RunbookCopy)[];
  /**
   * The question whether it is done: lines for bash on the workstation that print `yes`, `yes: REMARK`, `no`, or `no: REASON`. Everything else
   * means that nobody knows, and never lets a step pass. `$1` is the host, `on HOST` runs its standard input there.
   */
  readonly question: string;
  /** The sight that tells people that it is done, or their task where `isByHand`. */
  readonly expect: RunbookText;
  /**
   * Whether a person does it, and the script only waits.
   *
   * @default false
   */
  readonly isByHand?: boolean;
  /**
   * Lines for bash on the workstation that print what a person has to type for it, where that depends on the running cluster.
   *
   * @default - `expect` says everything
   */
  readonly toType?: string;
  /**
   * A command with which people look, on the first host of the step.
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
  /** How to go back from here, or that there is no way back. */
  readonly back: RunbookText;
  /**
   * The phrase that the operator has to type before it is done, a text of the shell. For what cannot be undone.
   *
   * @default - nothing is asked
   */
  readonly confirm?: string;
  /** Its effects on the cluster. The plan is proven by them. */
  readonly effects: readonly Effect[];
  /**
   * Whether it changes nothing in the cluster. A run that did no other has left everything as it was.
   *
   * @default false
   */
  readonly isHarmless?: boolean;
  /**
   * Whether it is done on one host after the other.
   *
   * @default - on all of its hosts at once
   */
  readonly isInTurn?: boolean;
  /**
   * Whether it is about etcd members. Masters whose etcd runs on separate machines do not need it.
   *
   * @default false
   */
  readonly isOfEtcd?: boolean;
  /**
   * The etcd members at its worst moment. The proof fills it in.
   *
   * @default - not proven yet
   */
  readonly quorum?: QuorumLine;
}

/** A host in the text of a step: its name and address, or the variables of the shell that hold them. */
export interface Machine {
  /** `master-2` or `$dead`. */
  readonly name: string;
  /** `10.0.0.12` or `$dead_address`. */
  readonly address: string;
}

/** The id of a step that is about one host. Where the host is named when the script is run, there is only one such step. */
export function stepId(action: string, { name }: Machine): string {
  return name.startsWith('$') ? action : `${action}-${name}`;
}
