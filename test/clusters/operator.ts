/** The machine of an operator who reaches the hosts of the lab, and runs runbooks against them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { Operation, Plan } from 'kvorum/operations';
import type { ClusterShape, Refusal } from 'kvorum/operations';

import type { Outcome } from '../judges/run';
import { run, until } from '../judges/run';
import { judge, shared } from '../judges/shared';
import { newFolder, removeFolder } from '../support/folders';
import type { KubeadmCluster } from './kubeadm-cluster';

/** The answers that clients of the API got while a runbook ran. */
export interface Requests {
  readonly sent: number;
  readonly failed: number;
  /** The longest time between two that succeeded, in seconds. */
  readonly gap: number;
}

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

const ENTER = 'exec nsenter -t "$pid" -m -u -i -n -p -C -r -w env -i HOME=/root';
const PATH = 'PATH=/opt/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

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
    const hosts = cluster.hosts.map(({ name, address }) => `  ${address}) pid=$(cat ${this.machineOf(name)}/pid) ;;`);
    const isUp = 'readlink "/proc/$pid/ns/mnt" > /dev/null 2>&1 || { echo "no route to $1" >&2; exit 255; }';
    // As with ssh, files that are open here are not open there.
    const close = 'for fd in /proc/self/fd/*; do if [ "${fd##*/}" -gt 2 ]; then eval "exec ${fd##*/}>&-"; fi; done';
    this.program('ssh', ['case $1 in', ...hosts, 'esac 2> /dev/null', isUp, `(${close}; ${ENTER} ${PATH} sh -c "$2")`]);
    const pid = `pid=$(cat ${this.machineOf(this.worker)}/pid)`;
    this.program('kubectl', [pid, `${ENTER} ${PATH} KUBECONFIG=/root/admin.conf kubectl "$@"`]);
    this.takeKubeconfig();
    for (const name of cluster.masters) this.equip(name);
  }

  /** Puts the program that reads snapshots on a host: the image of etcd in the lab has none. */
  public equip(host: string): void {
    const folder = join(this.cluster.lab.diskOf(host), 'var/lib/kvorum/bin');
    mkdirSync(folder, { recursive: true });
    copyFileSync(judge('etcdutl-3.6'), join(folder, 'etcdutl'));
  }

  /** The variables by which scripts reach the hosts of the lab. */
  public get environment(): Readonly<Record<string, string>> {
    return { KVORUM_SSH: join(this.folder, 'ssh'), KVORUM_KUBECTL: join(this.folder, 'kubectl'), ...this.variables };
  }

  /** Takes the power of a host, and its disk. */
  public async destroy(host: string): Promise<void> {
    await this.cluster.lab.cutPower(host);
    rmSync(this.machineOf(host), { recursive: true, force: true });
  }

  /** Waits until a host has shut itself down. Nobody gives it power again: the lab has no firmware that would. */
  public async untilOff(host: string, milliseconds: number): Promise<void> {
    const pid = readFileSync(join(this.machineOf(host), 'pid'), 'utf8').trim();
    const isOff = async (): Promise<boolean> => {
      // A shutdown stops all processes of the host, and nsenter stops with its child. Until it goes on, the host cannot end.
      const { stdout } = await run('pgrep', ['--runstates', 'T', '-f', `^nsenter -t ${pid} `]);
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
    const stopProbe = this.probe();
    const begin = Date.now();
    try {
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
    } finally {
      await stopProbe();
    }
    const requests = await stopProbe();
    const { sent, failed, gap } = requests;
    const seconds = Math.round((Date.now() - begin) / 1000);
    process.stdout.write(`${name}: ${seconds} s, ${failed} of ${sent} requests failed, longest gap ${gap} s\n`);
    return requests;
  }

  /** Makes a snapshot, although there is one that is young enough. */
  public async freshSnapshot(shape: ClusterShape): Promise<void> {
    rmSync(join(this.folder, '.kvorum'), { recursive: true, force: true });
    await this.run(Operation.backUp(), shape);
  }

  /** Ends what killed runs have left behind, and removes the files. */
  public async stop(): Promise<void> {
    for (const group of this.unended) await run('kill', ['-9', '--', `-${group}`]);
    removeFolder(this.folder);
  }

  private machineOf(host: string): string {
    return dirname(this.cluster.lab.diskOf(host));
  }

  private program(name: string, lines: readonly string[]): void {
    writeFileSync(join(this.folder, name), `#!/bin/bash\n${lines.join('\n')}\n`, { mode: 0o755 });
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

  /** Asks the API ten times a second, over its endpoint. The function that it returns ends that, and may be called twice. */
  private probe(): () => Promise<Requests> {
    const output = join(this.folder, `probe-${Date.now()}`);
    const config = join(this.cluster.lab.diskOf(this.worker), 'root/admin.conf');
    const [, host = '', port = ''] = /server: https:\/\/(.+):(\d+)/.exec(readFileSync(config, 'utf8')) ?? [];
    const hostsFile = readFileSync(join(this.cluster.lab.diskOf(this.worker), 'etc/hosts'), 'utf8');
    const address = hostsFile
      .split('\n')
      .find((line) => line.split(/\s+/).includes(host))!
      .split(/\s+/)[0]!;
    const script = shared('tools/kubeadm-lab/probe.py');
    const args = [
      'netns',
      'exec',
      `kvorum-${this.worker}`,
      'python3',
      script,
      config,
      address,
      port,
      '900',
      '0.1',
      output,
      host,
    ];
    const child = spawn('ip', args, { stdio: 'ignore' });
    const gone = once(child, 'exit');
    return async () => {
      child.kill('SIGKILL');
      await gone;
      const lines = readFileSync(output, 'utf8').split('\n').slice(0, -1);
      const rows = lines.map((line) => JSON.parse(line) as [number, string, number | string, number]);
      const good = rows
        .filter(([, , status]) => status === 200 || status === 201)
        .map(([time, , , took]) => time + took);
      good.sort((a, b) => a - b);
      const gap = Math.max(0, ...good.slice(1).map((time, i) => time - good[i]!));
      return { sent: rows.length, failed: rows.length - good.length, gap: Math.round(gap * 100) / 100 };
    };
  }
}
