import type { RunbookHost } from './host';
import type { Ailing } from './model/ailments';
import type { Binding } from './model/proof';
import type { ScriptOption } from './script/option';
import type { Step } from './step';
import type { RunbookText } from './text';
import { text } from './text';

/** A procedure for one cluster: what is done in which order, and what people must know of it. */
export interface Procedure {
  /** Its name, and that of its files: `replace-master`. */
  readonly name: string;
  /** Its purpose, one sentence. */
  readonly purpose: RunbookText;
  /**
   * A sentence at its top.
   *
   * @default - that of the cluster
   */
  readonly notice?: RunbookText | undefined;
  /** When it is the wrong one, and which is right. */
  readonly notFor: RunbookText;
  /** The things that the operator needs. */
  readonly needs: RunbookText;
  /**
   * The options that the operator gives when the script is run.
   *
   * @default - none
   */
  readonly options?: readonly ScriptOption[];
  /**
   * Lines for bash that set variables of the options before the first step.
   *
   * @default - none
   */
  readonly opening?: string;
  /**
   * Variables that hosts get, beside those of the options.
   *
   * @default - none
   */
  readonly variables?: readonly string[];
  /**
   * Whether a host has to run a second etcd for a moment, and needs the program outside of its container.
   *
   * @default false
   */
  readonly runsEtcd?: boolean;
  /**
   * Hosts that are not yet part of the cluster.
   *
   * @default - none
   */
  readonly newHosts?: readonly RunbookHost[];
  /** The steps. */
  readonly steps: readonly Step[];
  /**
   * All choices that the options leave, with the masters that are lost at the beginning. The plan is proven for each of them.
   *
   * @default - there is only one, and no master is lost
   */
  readonly cases?: readonly ProcedureCase[];
  /**
   * The masters at the end: names, or variables of the shell.
   *
   * @default - those of the cluster
   */
  readonly result?: readonly string[];
  /**
   * The next thing to do.
   *
   * @default - nothing
   */
  readonly afterwards?: RunbookText;
  /**
   * Whether it is for a cluster whose etcd has lost its majority, and for no other.
   *
   * @default false
   */
  readonly isForLostMajority?: boolean;
  /**
   * Whether it may be run while any number of members is lost, as long as there is a majority.
   *
   * @default false
   */
  readonly isForAnyLoss?: boolean;
}

/** One choice of the options. */
export interface ProcedureCase {
  /** The hosts that variables of the shell stand for. */
  readonly binding: Binding;
  /** Masters that are lost at the beginning, the one that the procedure is about first. */
  readonly lost: readonly string[];
  /**
   * What else is wrong with masters at the beginning. The lines about members in the document are those of the usual case, without any.
   *
   * @default - none
   */
  readonly ailing?: Ailing;
  /**
   * The masters at the end.
   *
   * @default - those of the procedure
   */
  readonly result?: readonly string[];
}

/** The choices of a procedure without options for hosts. */
export const ONLY_CASE: readonly ProcedureCase[] = [{ binding: {}, lost: [] }];

/** The needs of a procedure that brings everything else itself. */
export const ONLY_ACCESS = text('Nothing more than access to the masters.');

/** The needs of planned work that restarts masters: what fires an alert may be the spare that it counts on. */
export function whileCalm(needs: RunbookText): RunbookText {
  return text('{needs} Look at your alerts before you begin: while one fires, wait.', { needs });
}

/** The same where a cloud makes new machines. */
export function withQuota(needs: RunbookText): RunbookText {
  return text('{needs} The quotas of your cloud have room for one master more.', { needs: whileCalm(needs) });
}
