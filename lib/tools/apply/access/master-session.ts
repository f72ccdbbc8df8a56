import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { spawn } from 'node:child_process';
import { hostname } from 'node:os';
import type { Stream } from 'node:stream';

import { quoteBashWord } from '../../../core/output/bash-word';
import { prelude } from '../../../core/output/prelude';
import { hostIdentity } from '../../../runbooks/script/identity';
import { KEPT_DATA } from '../../../runbooks/steps/etcd-disk';
import type { SshTarget } from '../../system/ssh';
import { isUnreachable, ROOT_SHELL, sshCommand, sshReason } from '../../system/ssh';
import source from './hold-master.sh';

/** The input of a connection. The master keeps its lock as long as any process has it open. */
export type LockStream = Stream;

/** Says that the cluster is being created with a packed record, or that its masters are being installed for a snapshot, or that this is done. */
export type MasterMark = `creating ${string}` | 'created' | `installing ${string}` | 'installed';

/** What a master has answered. */
export type MasterState =
  | {
      readonly type: 'held';
      readonly hasData: boolean;
      /** Whether its data comes from a `kubeadm init` that has not finished. */
      readonly hasFailedInit: boolean;
      /** Whether its data is that of an earlier machine, on an etcd disk that it has inherited. */
      readonly hasKeptData: boolean;
      readonly isBeingCreated: boolean;
      /** The digest of the snapshot for which `kvorum restore` is installing it. Empty if there is none. */
      readonly installingFor: string;
      /** The certificate of its cluster's CA, without white space. */
      readonly ca: string | undefined;
    }
  | { readonly type: 'busy'; readonly pid: number; readonly machine: string }
  | {
      readonly type: 'unreachable';
      readonly reason: string;
      readonly hostKey?: 'new' | 'changed';
      /** Whether nothing answers at its address. It may have to log in to a gateway to find out. */
      readonly isSilent?: () => boolean;
    };

const ANSWER_MS = 60_000;
const HEARTBEAT_MS = 30_000;
const CLOSE_MS = 2000;
/** The exit code of `timeout`. */
const TIMED_OUT = 124;

/** An SSH connection to one master. From the first `ask` on, it holds the lock of `kvorum apply` there. */
export class MasterSession {
  private readonly child: ChildProcessWithoutNullStreams;
  private heartbeat: NodeJS.Timeout | undefined;
  private printed = '';
  private errors = '';
  private hasEnded = false;
  private onNews: () => void = () => undefined;

  /** @param etcdData The data folder of its etcd member. */
  public constructor(
    private readonly target: SshTarget,
    etcdData = '/var/lib/etcd',
  ) {
    const [program = '', ...options] = sshCommand(target, { isBatch: true });
    // In a group of its own, Ctrl-C does not free the lock before the running step has exited.
    this.child = spawn(program, [...options, ROOT_SHELL], { env: process.env, detached: true });
    this.child.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.printed += text;
      this.onNews();
    });
    this.child.stderr.setEncoding('utf8').on('data', (text: string) => (this.errors += text));
    this.child.stdin.on('error', () => undefined);
    this.child.on('error', (e) => (this.errors += e.message));
    this.child.on('close', () => {
      this.hasEnded = true;
      this.onNews();
    });
    this.send(hostIdentity(quoteBashWord(etcdData)));
    this.send(prelude('take_lock'));
    this.send(KEPT_DATA);
    this.send(source);
  }

  /** The stream that keeps the lock while it is open. Undefined if the connection is closed. */
  public get connection(): LockStream | undefined {
    return this.hasEnded || this.child.stdin.destroyed ? undefined : this.child.stdin;
  }

  /**
   * Asks for the master's state.
   *
   * @param request A mark is set or removed first.
   */
  public async ask(request: 'state' | MasterMark): Promise<MasterState> {
    this.printed = '';
    if (this.heartbeat === undefined) {
      this.send(`hold_master ${quoteBashWord(`${process.pid} ${hostname()}`)}; exit`);
      this.heartbeat = setInterval(() => this.send('alive'), HEARTBEAT_MS).unref();
    }
    this.send(request);
    const [, answer = ''] = (await this.waitFor(/kvorum ((?:held|busy) .*)\r?\n/)) ?? [];
    const [type, first, second = '', ca, installingFor = ''] = answer.split(' ');
    if (type === 'held') {
      return {
        type,
        hasData: first !== 'empty',
        hasFailedInit: first === 'failed-init',
        hasKeptData: first === 'kept',
        isBeingCreated: second === 'yes',
        installingFor,
        ca: ca === 'none' ? undefined : ca,
      };
    }
    if (type === 'busy') return { type, pid: Number(first), machine: second };
    const reason = sshReason(this.target, this.errors);
    if (this.errors.includes('Host key verification failed')) {
      return {
        type: 'unreachable',
        reason,
        hostKey: this.errors.includes('IDENTIFICATION HAS CHANGED') ? 'changed' : 'new',
      };
    }
    const { target, errors, child } = this;
    const exitCode = child.exitCode ?? TIMED_OUT;
    return {
      type: 'unreachable',
      reason: reason || 'no answer',
      isSilent: () => isUnreachable(target, errors, exitCode),
    };
  }

  /** The packed record in the mark of a creation. Empty if there is none. */
  public async creationRecord(): Promise<string> {
    this.printed = '';
    this.send('record');
    return (await this.waitFor(/kvorum record (\S*)\r?\n/))?.[1] ?? '';
  }

  /** The identity in the master's etcd data. Undefined if it has none, or it cannot be read. */
  public async readIdentity(expected: string): Promise<string | undefined> {
    this.printed = '';
    this.send(`identity ${expected}`);
    return (await this.waitFor(/kvorum identity (.+)?\r?\n/))?.[1];
  }

  /** Frees the lock, and ends the connection. */
  public async close(): Promise<void> {
    clearInterval(this.heartbeat);
    this.child.stdin.end(this.heartbeat === undefined ? '' : 'end\n');
    await this.waitFor(undefined, CLOSE_MS);
    this.child.kill('SIGKILL');
    for (const stream of [this.child.stdout, this.child.stderr]) stream.destroy();
  }

  private send(line: string): void {
    if (this.child.stdin.writable) this.child.stdin.write(`${line}\n`);
  }

  /** Undefined if the connection ends first, or the time is up. */
  private waitFor(pattern: RegExp | undefined, ms = ANSWER_MS): Promise<RegExpExecArray | undefined> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(undefined), ms);
      this.onNews = () => {
        const match = pattern?.exec(this.printed) ?? undefined;
        if (match === undefined && !this.hasEnded) return;
        clearTimeout(timer);
        resolve(match);
      };
      this.onNews();
    });
  }
}
