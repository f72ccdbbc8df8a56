import { hostname } from 'node:os';

import { isRunning } from '../../../app/writer/is-running';
import { CommandError } from '../../system/errors';
import type { SshTarget } from '../../system/ssh';
import { sshCommand } from '../../system/ssh';
import type { RunLog } from '../run-log';
import { pause, runCommand } from '../tasks/run-command';
import type { LockStream, MasterMark, MasterState } from './master-session';
import { MasterSession } from './master-session';

/** How long the commands of a killed run may go on. */
const ORPHAN_MS = 30 * 60_000;

/** The states of masters, by address. */
export type MasterStates = ReadonlyMap<string, MasterState>;

/**
 * Keeps other runs of `kvorum apply` and apply.sh away, from any machine, with a lock on each master. Unlike a Lease, it works before
 * the API exists and while it is down, and a killed run frees it at once.
 */
export class MasterLocks {
  private readonly held = new Map<string, MasterSession>();

  public constructor(
    private readonly log: RunLog,
    private readonly targetAt: (address: string) => SshTarget,
    private readonly etcdData?: string,
  ) {}

  /** A command that inherits these streams keeps the locks until it ends, even if this process is killed. */
  public get connections(): readonly LockStream[] {
    return [...this.held.values()].flatMap((session) => session.connection ?? []);
  }

  /**
   * Asks the masters for their states, and locks those that are not locked yet: machines come and restart during a run.
   *
   * @param canAsk Whether ssh may ask about unknown host keys.
   * @throws CommandError if another run has one of them.
   */
  public async hold(addresses: readonly string[], canAsk: boolean): Promise<MasterStates> {
    const [first, ...others] = [...new Set(addresses)].sort();
    if (first === undefined) return new Map();
    const states = await this.log.during('logging in to the masters', [], () => this.holdInOrder(first, others));
    const result = new Map([first, ...others].map((address, i) => [address, states[i]!]));
    for (const [address, state] of result) {
      if (!canAsk || !hasUnknownKey(state)) continue;
      await runCommand({ words: [...sshCommand(this.targetAt(address), { isBatch: false }), 'true'] }, { asks: true });
      result.set(address, await this.holdOne(address));
    }
    return result;
  }

  /** Leaves a mark on the masters, so that a run from another machine can continue. */
  public async mark(request: MasterMark): Promise<void> {
    await Promise.all([...this.held.values()].map((session) => session.ask(request)));
  }

  /** What the mark `creating` holds on each locked master. */
  public creationRecords(): Promise<readonly string[]> {
    return Promise.all([...this.held.values()].map((session) => session.creationRecord()));
  }

  /** The identity in the etcd data of each locked master, by address. The expected one is the fastest to find. */
  public async readIdentities(expected: string): Promise<ReadonlyMap<string, string | undefined>> {
    const answers = [...this.held].map(
      async ([address, session]) => [address, await session.readIdentity(expected)] as const,
    );
    return new Map(await Promise.all(answers));
  }

  public async release(): Promise<void> {
    await Promise.all([...this.held.values()].map((session) => session.close()));
    this.held.clear();
  }

  /**
   * Of two runs that start together, the lock on the first master decides which one goes on. The other masters are
   * connected meanwhile, so that the timeouts of dead ones do not add up.
   */
  private async holdInOrder(first: string, others: readonly string[]): Promise<readonly MasterState[]> {
    const sessions = others.map((address) => (this.held.has(address) ? undefined : this.connect(address)));
    const state = await this.holdOne(first).catch(async (e: unknown) => {
      await Promise.all(sessions.flatMap((session) => session?.close() ?? []));
      throw e;
    });
    return [state, ...(await Promise.all(others.map((address, i) => this.holdOne(address, sessions[i]))))];
  }

  private connect(address: string): MasterSession {
    return new MasterSession(this.targetAt(address), this.etcdData);
  }

  /** @param opened A connection for the first attempt. */
  private async holdOne(address: string, opened?: MasterSession): Promise<MasterState> {
    const known = this.held.get(address);
    const current = await known?.ask('state');
    if (current?.type === 'held') return current;
    await known?.close();
    this.held.delete(address);
    const start = Date.now();
    for (let attempt = 0; ; attempt++) {
      const session = attempt === 0 && opened !== undefined ? opened : this.connect(address);
      const state = await session.ask('state');
      if (state.type === 'held') this.held.set(address, session);
      else await session.close();
      if (state.type !== 'busy') return state;
      const isKilled = state.machine === hostname() && !isRunning(state.pid);
      if (!isKilled || Date.now() - start > ORPHAN_MS) {
        throw new CommandError(
          `another \`kvorum apply\` is running: process ${state.pid} on ${state.machine} has locked ${address}`,
        );
      }
      if (attempt === 0) this.log.write('Waiting for the last command of a killed run to end.\n');
      await pause(attempt);
    }
  }
}

/** One line for each master that does not answer. */
export function describeUnreachable(states: MasterStates): readonly string[] {
  return [...states].flatMap(([address, state]) => {
    if (state.type !== 'unreachable') return [];
    const problem = `cannot run commands as root on the master ${address}`;
    if (state.hostKey === 'changed') return `${problem}: ${state.reason}`;
    if (state.hostKey === 'new')
      return `${problem}: its SSH host key is not known yet. Run this on a terminal, or with --accept-host-keys`;
    const fix = /\bsudo\b/.test(state.reason)
      ? 'kvorum needs root, or sudo without a password. Allow that, or set another user with `login` in the program'
      : 'For another user, port, key or a jump host, set `login` in the program';
    return `${problem}: ${state.reason.replace(/\.$/, '')}. ${fix}`;
  });
}

/** Whether a master answers, but with a host key that the operator has not confirmed yet. */
export function hasUnknownKey(state: MasterState): boolean {
  return state.type === 'unreachable' && state.hostKey === 'new';
}
