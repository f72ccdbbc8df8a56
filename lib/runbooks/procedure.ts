import type { RunbookHost } from './host';
import type { Ailing } from './model/ailments';
import type { Binding } from './model/proof';
import type { ScriptOption } from './script/option';
import type { Step } from './step';
import type { RunbookText } from './text';
import { text } from './text';

/** A procedure for one cluster: its steps in order, and what the operator must know about it. */
export interface Procedure {
  /** Its name, which is also the name of its files: `replace-master`. */
  readonly name: string;
  /** Its purpose, one sentence. */
  readonly purpose: RunbookText;
  /**
   * A notice at the top.
   *
   * @default - the cluster's notice
   */
  readonly notice?: RunbookText | undefined;
  /** When not to use it, and what to use instead. */
  readonly notFor: RunbookText;
  /** Its prerequisites. */
  readonly needs: RunbookText;
  /**
   * The options that the operator gives when the script is run.
   *
   * @default - none
   */
  readonly options?: readonly ScriptOption[];
  /**
   * Bash code that sets the option variables before the first step.
   *
   * @default - none
   */
  readonly opening?: string;
  /**
   * The messages that `opening` prints with `tell`, so that the script has their translations.
   *
   * @default - none
   */
  readonly messages?: readonly RunbookText[];
  /**
   * Variables that are passed to hosts, in addition to the option variables.
   *
   * @default - none
   */
  readonly variables?: readonly string[];
  /** Whether it reaches its goal from wherever an earlier run has stopped, even one for another change. */
  readonly takesOver?: boolean;
  /**
   * Whether a host has to run a temporary second etcd, and therefore needs the binary outside its container.
   *
   * @default false
   */
  readonly runsEtcd?: boolean;
  /**
   * Whether a step uses the operator's kubectl. If so, the script stops at a context of another cluster.
   *
   * @default true
   */
  readonly usesKubectl?: boolean;
  /**
   * Hosts that are not yet part of the cluster.
   *
   * @default - none
   */
  readonly newHosts?: readonly RunbookHost[];
  /** The steps. */
  readonly steps: readonly Step[];
  /**
   * All choices that the options allow, each with the masters that are lost at the start. The plan is proven for each
   * of them.
   *
   * @default - a single case, with no lost master
   */
  readonly cases?: readonly ProcedureCase[];
  /**
   * The masters at the end: names, or shell variables.
   *
   * @default - the cluster's masters
   */
  readonly result?: readonly string[];
  /**
   * The next thing to do.
   *
   * @default - nothing
   */
  readonly afterwards?: RunbookText;
  /**
   * What is left to do under `kvorum apply`, which accepts the change and delivers the next synth.
   *
   * @default - `afterwards`
   */
  readonly afterApply?: RunbookText;
  /**
   * Replaces `afterwards` after a repair that had nothing to do: what to look at next.
   *
   * @default - `afterwards`
   */
  readonly ifUnchanged?: RunbookText;
  /**
   * Whether it is only for a cluster whose etcd has lost its quorum.
   *
   * @default false
   */
  readonly isForLostMajority?: boolean;
  /**
   * Whether it may run with any number of lost members, as long as there is a quorum.
   *
   * @default false
   */
  readonly isForAnyLoss?: boolean;
}

/** One choice of the options. */
export interface ProcedureCase {
  /** The hosts that shell variables stand for. */
  readonly binding: Binding;
  /** The masters that are lost at the start, with the procedure's target first. */
  readonly lost: readonly string[];
  /**
   * Other problems on the masters at the start. The member counts in the document come from the usual case, which has
   * none.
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

/** The single case of a procedure that has no host options. */
export const ONLY_CASE: readonly ProcedureCase[] = [{ binding: {}, lost: [] }];

/** The prerequisites of a procedure that needs only access to the masters. */
export const ONLY_ACCESS = text('Only access to the masters.');

/**
 * Adds a prerequisite for planned work that restarts masters: no alert may be firing, because the redundancy that the
 * work relies on may be gone.
 */
export function requireNoAlerts(needs: RunbookText): RunbookText {
  return text('{needs} Check your alerts first: do not start while one is firing.', { needs });
}

/** Like `requireNoAlerts`, and also requires cloud quota for a new machine. */
export function withQuota(needs: RunbookText): RunbookText {
  return text('{needs} Cloud quota for one more master.', { needs: requireNoAlerts(needs) });
}
