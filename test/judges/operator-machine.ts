/** The machine on which an operator runs scripts. It has a network to the hosts of a test. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Outcome } from './run';
import { LIMIT, run } from './run';

export abstract class OperatorMachine {
  /** The command that runbooks take for kubectl. Default: that of the machine. */
  public kubectl: string | undefined;
  /** When status.sh reports etcd as slow. A busy machine exceeds the script's default, which undefined selects. */
  public slowEtcdMs: number | undefined = 5000;
  /** The output of the last script so far. */
  public said = '';

  /** The folder with the files of the test. */
  public abstract readonly folder: string;
  /** The arguments of `nsenter` that lead to the machine. */
  protected abstract readonly inOperator: readonly string[];

  /** Writes a runbook as the operator has it. */
  public write(name: string, script: string): string {
    const folder = join(this.folder, 'operator');
    mkdirSync(folder, { recursive: true });
    const path = join(folder, `${name}.sh`);
    writeFileSync(path, script, { mode: 0o755 });
    return path;
  }

  /**
   * Runs a script on the machine of the operator, and ends it with everything that it has started there when it takes too long. What
   * it has started on a host goes on.
   *
   * @param typed What the operator types.
   */
  public async operate(path: string, args: readonly string[] = [], typed = 'judged'): Promise<Outcome> {
    const env = this.environment;
    const child = spawn('nsenter', [...this.inOperator, 'setsid', 'bash', path, ...args], { env, stdio: 'pipe' });
    let [stdout, stderr] = ['', ''];
    this.said = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (this.said = stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    child.stdin.on('error', () => undefined);
    child.stdin.end(typed.endsWith('\n') ? typed : `${typed}\n`);
    const timer = setTimeout(() => void this.killRun(path), LIMIT);
    const [code] = (await once(child, 'close')) as [number | null];
    clearTimeout(timer);
    return { code, stdout, stderr };
  }

  /** The variables of the operator's shell. */
  public get environment(): Readonly<Record<string, string>> {
    return {
      PATH: process.env.PATH ?? '',
      HOME: join(this.folder, 'operator'),
      KVORUM_SSH: join(this.folder, 'ssh'),
      ...(this.kubectl === undefined ? {} : { KVORUM_KUBECTL: this.kubectl }),
      ...(this.slowEtcdMs === undefined ? {} : { KVORUM_SLOW_ETCD_MS: String(this.slowEtcdMs) }),
    };
  }

  /** The command line that runs a command on this machine. */
  public enter(...command: readonly string[]): readonly string[] {
    return ['nsenter', ...this.inOperator, ...command];
  }

  /** Kills a script that runs. */
  public async killRun(path: string): Promise<void> {
    await run('pkill', ['-9', '-f', `^bash ${path}`]);
  }

  /**
   * Runs a script, and kills it when its journal says that a step begins or is done: at each of these moments once. It is started again
   * until it comes to its end. The number of kills.
   *
   * @param last What the journal says last. A run after it may be refused: there is nothing to do any more.
   * @param only The only moment at which it is killed. Default: at each.
   */
  public async operateWithKills(
    path: string,
    args: readonly string[],
    typed: string,
    last?: string,
    only?: string,
  ): Promise<number> {
    const journal = path.replace(/sh$/, 'journal');
    const eventsOf = (): readonly string[] =>
      existsSync(journal) ? (readFileSync(journal, 'utf8').match(/(?:begins|done) \S+/g) ?? []) : [];
    rmSync(journal, { force: true });
    const seen = new Set<string>();
    for (;;) {
      let isKilled = false;
      const watch = setInterval(() => {
        const event = eventsOf().find((one) => !seen.has(one) && (only ?? one) === one);
        if (event === undefined || isKilled) return;
        seen.add(event);
        isKilled = true;
        void this.killRun(path);
      }, 5);
      const { code, stdout, stderr } = await this.operate(path, args, `${typed}\n`);
      clearInterval(watch);
      if (last !== undefined && seen.has(last)) return seen.size;
      if (!isKilled && code !== 0) throw new Error(`${path}: ${code}\n${stdout}${stderr}`);
      if (code === 0) return seen.size;
    }
  }
}
