/** The machine of an operator who reaches the hosts of the lab, and runs runbooks against them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { Plan } from 'kvorum/operations';
import type { ClusterShape, Operation, Refusal } from 'kvorum/operations';

import type { Outcome } from '../judges/run';
import { run, until } from '../judges/run';
import { THRESHOLDS } from '../lab/lab';
import { summarize, underProbe } from '../lab/probe';
import type { Requests } from '../lab/probe';
import { newFolder, removeFolder } from '../support/folders';
import { ignitionLab } from './cluster-lab';
import type { KubeadmCluster } from './kubeadm-cluster';

/** How a runbook is run. */
export interface RunOptions {
  readonly args?: readonly string[];
  /** The answer to its question. */
  readonly typed?: string;
  /** The step at whose begin it is killed once. */
  readonly killAt?: string;
  /** Whether it ends before its last step. */
  readonly isPartial?: boolean;
  /**
   * The longest time that a run may take, in seconds.
   *
   * @default 300
   */
  readonly limit?: number;
}

export class Operator {
  private readonly folder = newFolder();
  private readonly worker: string;
  /** The runs whose output is still open, by their process groups. */
  private readonly unended = new Set<number>();

  /** @param variables More variables for the scripts. */
  public constructor(
    private readonly cluster: KubeadmCluster,
    private readonly variables: Readonly<Record<string, string>> = {},
  ) {
    this.worker = cluster.hosts.find(({ role }) => role === 'worker')!.name;
    const enter = `bash ${join(__dirname, 'enter-host.sh')} ${join(ignitionLab.folder, 'hosts')}`;
    const { address } = cluster.lab.host(this.worker);
    this.program('ssh', `exec ${enter} "$@"`);
    this.program('kubectl', `exec ${enter} ${address} "KUBECONFIG=/root/admin.conf kubectl \${*@Q}"`);
    this.takeKubeconfig();
  }

  /** The variables by which scripts reach the hosts of the lab. */
  public get environment(): Readonly<Record<string, string>> {
    return {
      KVORUM_SSH: join(this.folder, 'ssh'),
      KVORUM_KUBECTL: join(this.folder, 'kubectl'),
      ...THRESHOLDS,
      ...this.variables,
    };
  }

  /** Takes the power of a host, and its disk. */
  public async destroy(host: string): Promise<void> {
    await this.cluster.lab.host(host).destroy();
  }

  /** Waits until a host has shut itself down. Nobody gives it power again: the lab has no firmware that would. */
  public async untilOff(host: string, milliseconds: number): Promise<void> {
    const { pid } = this.cluster.lab.host(host);
    if (pid === undefined) return;
    const isOff = async (): Promise<boolean> => {
      // A shutdown stops all processes of the host, and nsenter stops with its child. Until it goes on, the host cannot end.
      const { stdout } = await run('pgrep', ['--runstates', 'T', '-f', `^nsenter --target=${pid} `]);
      for (const stopped of stdout.split('\n').filter(Boolean)) await run('kill', ['-CONT', stopped]);
      return !existsSync(`/proc/${pid}`);
    };
    await until(`${host} is off`, isOff, milliseconds);
  }

  /** The newest snapshot that runbooks have made. */
  public get snapshot(): string {
    const folder = join(this.folder, '.kvorum/backups/lab');
    const newest = readdirSync(folder)
      .filter((name) => name.endsWith('Z'))
      .sort()
      .at(-1)!;
    return join(folder, newest, 'etcd.db');
  }

  /** Runs kubectl as the operator. */
  public async kubectl(...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.start(join(this.folder, 'kubectl'), args, '');
    if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${stdout}${stderr}`);
    return stdout;
  }

  /**
   * Runs a runbook to its end, under a probe. It is killed once, when a step begins that changes something, and started again.
   *
   * @param killAt The step.
   */
  public async run(operation: Operation, shape: ClusterShape, options: RunOptions = {}): Promise<Requests> {
    return this.runPlan(operation.plan(shape), options);
  }

  /** The same for a plan. */
  public async runPlan(plan: Plan | Refusal, options: RunOptions = {}): Promise<Requests> {
    if (Plan.isRefusal(plan)) throw new Error(plan.reason);
    const path = join(this.folder, `${plan.operation}.sh`);
    writeFileSync(path, plan.script());
    return this.runScript(path, plan.hash, options);
  }

  /** Takes the kubeconfig of the first master, as it is now. */
  public takeKubeconfig(): void {
    copyFileSync(
      join(this.cluster.lab.diskOf(this.cluster.masters[0]!), 'etc/kubernetes/admin.conf'),
      join(this.cluster.lab.diskOf(this.worker), 'root/admin.conf'),
    );
  }

  /**
   * The same for a script that a synth has written.
   *
   * @param hash The hash of its plan.
   */
  public async runScript(path: string, hash: string, options: RunOptions = {}): Promise<Requests> {
    const { args = [], typed = 'lab', killAt, isPartial = false, limit = 300 } = options;
    const name = basename(path, '.sh');
    const journal = path.replace(/sh$/, 'journal');
    rmSync(journal, { force: true });
    const begin = Date.now();
    const seen = await underProbe(this.client, async () => {
      if (killAt !== undefined) {
        const isThere = (): boolean =>
          existsSync(journal) && readFileSync(journal, 'utf8').includes(`begins ${killAt}`);
        const { stdout, stderr } = await this.start('bash', [path, ...args], typed, limit, isThere);
        if (!isThere()) throw new Error(`${name} never came to ${killAt}\n${stdout}${stderr}`);
      }
      const { code, stdout, stderr } = await this.start('bash', [path, ...args], typed, limit);
      if (code !== 0) {
        const log = readFileSync(path.replace(/sh$/, 'log'), 'utf8').split('\n').slice(-20).join('\n');
        throw new Error(`${name}: exit code ${code}\n${stdout}${stderr}\n${log}`);
      }
      const last = readFileSync(journal, 'utf8').trim().split('\n').at(-1);
      expect(last === `END ${hash}`).toBe(!isPartial);
    });
    const requests = summarize(seen);
    const { sent, failed, gap } = requests;
    const seconds = Math.round((Date.now() - begin) / 1000);
    process.stdout.write(`${name}: ${seconds} s, ${failed} of ${sent} requests failed, longest gap ${gap} s\n`);
    return requests;
  }

  /** Ends what killed runs have left behind, and removes the files. */
  public async stop(): Promise<void> {
    for (const group of this.unended) await run('kill', ['-9', '--', `-${group}`]);
    removeFolder(this.folder);
  }

  /** The probe runs on the worker, and uses the address that the API's name has there. */
  private get client(): Parameters<typeof underProbe>[0] {
    const host = this.cluster.lab.host(this.worker);
    const kubeconfig = join(host.disk, 'root/admin.conf');
    const [, name = ''] = /server: https:\/\/(.+):/.exec(readFileSync(kubeconfig, 'utf8')) ?? [];
    const entries = readFileSync(join(host.disk, 'etc/hosts'), 'utf8')
      .split('\n')
      .map((line) => line.split(/\s+/));
    return { host, kubeconfig, address: entries.find((words) => words.includes(name))![0]! };
  }

  private program(name: string, line: string): void {
    writeFileSync(join(this.folder, name), `#!/bin/bash\n${line}\n`, { mode: 0o755 });
  }

  private async start(
    command: string,
    args: readonly string[],
    typed: string,
    limit = 300,
    isTimeToKill: () => boolean = () => false,
  ): Promise<Outcome> {
    const env = { PATH: process.env.PATH ?? '', HOME: this.folder, ...this.environment };
    const child = spawn(command, args, { env, stdio: 'pipe', timeout: limit * 1000, detached: true });
    this.unended.add(child.pid!);
    child.on('close', () => this.unended.delete(child.pid!));
    const watch = setInterval(() => {
      if (isTimeToKill()) child.kill('SIGKILL');
    }, 10);
    let [stdout, stderr] = ['', ''];
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    child.stdin.on('error', () => undefined);
    child.stdin.end(`${typed}\n`);
    const [code] = (await once(child, 'exit')) as [number | null];
    clearInterval(watch);
    return { code, stdout, stderr };
  }
}
