import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import { threadId } from 'node:worker_threads';

import { isRunning } from './is-running';

/** The prefix of all run folder names. No output file may have such a name in its path. */
export const RUN_PREFIX = '.kvorum-run-';

/**
 * Identifies the writer of a folder: a process and its start time.
 *
 * It is stored as a folder name, because a name appears atomically and file content does not.
 */
export class RunName {
  /** A unique name for a run in this thread. */
  public static ofThisThread(): RunName {
    const since = Math.max(Math.trunc(Date.now()) || 0, latest + 1);
    latest = since;
    return new RunName(since, process.pid, threadId, startOf('self') ?? '', place());
  }

  /** Parses a name. Undefined if it is not a run name. */
  public static parse(text: string): RunName | undefined {
    const [, since, pid, thread, started, where] = FORM.exec(text) ?? [];
    if (where === undefined) return undefined;
    return new RunName(parseInt(since!, 36), Number(pid), Number(thread), started!, where);
  }

  /** The name as a string. Names sort by age. */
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
   * Whether the run has exited, for any reason. Writing is synchronous, so an older run of this thread has always
   * exited.
   *
   * @returns undefined if that is unknown, because the process is on another host or in another container.
   */
  public hasEnded(): boolean | undefined {
    if (this.where !== place()) return undefined;
    if (this.pid === process.pid && this.started === (startOf('self') ?? '')) return this.thread === threadId;
    if (!isRunning(this.pid)) return true;
    // The PID may have been reused by another process.
    const started = startOf(this.pid);
    return started !== undefined && started !== this.started;
  }

  /** Describes the run for messages. */
  public describe(): string {
    const host = this.where.slice(this.where.indexOf('-') + 1);
    return `process ${this.pid} on ${host}, since ${new Date(this.since).toISOString()}`;
  }
}

const FORM = /^\.kvorum-run-([0-9a-z]{9})-(\d+)-(\d+)-(\w*)-(\d*-.+)$/;
const LONGEST_HOST = 100;
let latest = 0;
let ownPlace: string | undefined;

/** The scope in which a PID is unique: the host, and the PID namespace if the platform has them. */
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
 * The start time of a process, in a platform-specific unit. `ended` for a zombie process. Undefined if the platform
 * does not report it.
 */
function startOf(pid: number | 'self'): string | undefined {
  try {
    // The second field is a name in parentheses, and may contain anything.
    const fields = readFileSync(`/proc/${pid}/stat`, 'latin1')
      .replace(/^.*\) /s, '')
      .split(' ');
    return fields[0] === 'Z' || fields[0] === 'X' ? 'ended' : fields[19];
  } catch {
    return undefined;
  }
}
