import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import { threadId } from 'node:worker_threads';

import { isRunning } from './is-running';

/** How the names of all run folders begin. No output file may have such a name in its path. */
export const RUN_PREFIX = '.kvorum-run-';

/**
 * Who writes to a folder: a process, and since when.
 *
 * It is the name of a folder, because a name comes into being at once, and a content does not.
 */
export class RunName {
  /** A name for a run of this thread. No other run has it. */
  public static ofThisThread(): RunName {
    const since = Math.max(Math.trunc(Date.now()) || 0, latest + 1);
    latest = since;
    return new RunName(since, process.pid, threadId, startOf('self') ?? '', place());
  }

  /** Reads a name; undefined when it is not that of a run. */
  public static parse(text: string): RunName | undefined {
    const [, since, pid, thread, started, where] = FORM.exec(text) ?? [];
    if (where === undefined) return undefined;
    return new RunName(parseInt(since!, 36), Number(pid), Number(thread), started!, where);
  }

  /** The name as a text. Names sort by age. */
  public readonly text: string;

  private constructor(
    private readonly since: number,
    private readonly pid: number,
    private readonly thread: number,
    private readonly started: string,
    private readonly where: string,
  ) {
    this.text = RUN_PREFIX + [since.toString(36).padStart(9, '0'), pid, thread, started, where].join('-');
  }

  /**
   * Whether the run has ended, however it did. A thread writes in one go, so an older run of this thread has.
   *
   * @returns undefined when it cannot be known: the process is on another host, or in another container.
   */
  public hasEnded(): boolean | undefined {
    if (this.where !== place()) return undefined;
    if (this.pid === process.pid && this.started === (startOf('self') ?? '')) return this.thread === threadId;
    if (!isRunning(this.pid)) return true;
    // The number may have been given to another process since.
    const started = startOf(this.pid);
    return started !== undefined && started !== this.started;
  }

  /** The run in words. */
  public describe(): string {
    const host = this.where.slice(this.where.indexOf('-') + 1);
    return `process ${this.pid} on ${host}, since ${new Date(this.since).toISOString()}`;
  }
}

const FORM = /^\.kvorum-run-([0-9a-z]{9})-(\d+)-(\d+)-(\w*)-(\d*-.+)$/;
const LONGEST_HOST = 100;
let latest = 0;
let ownPlace: string | undefined;

/** Where the number of a process means the same: the PID namespace, where there are such, and the host. */
function place(): string {
  ownPlace ??= `${pidNamespace()}-${
    hostname()
      .replace(/[^\w.-]/g, '_')
      .slice(0, LONGEST_HOST) || '_'
  }`;
  return ownPlace;
}

function pidNamespace(): string {
  try {
    return /\d+/.exec(readlinkSync('/proc/self/ns/pid'))?.[0] ?? '';
  } catch {
    return '';
  }
}

/**
 * When a process was started, in a unit of the platform; `ended` for one that is only kept for its parent to ask after.
 * Undefined if the platform does not tell.
 */
function startOf(pid: number | 'self'): string | undefined {
  try {
    // The second field is a name in parentheses, and may hold anything.
    const fields = readFileSync(`/proc/${pid}/stat`, 'latin1')
      .replace(/^.*\) /s, '')
      .split(' ');
    return fields[0] === 'Z' || fields[0] === 'X' ? 'ended' : fields[19];
  } catch {
    return undefined;
  }
}
