/** Three real libvirt daemons, and the machine of their operator, in namespaces without a way out. It needs root. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { newFolder, removeFolder } from '../support/folders';
import type { Outcome } from './run';
import { run, until } from './run';
import type { Judge } from './shared';

export const HYPERVISORS = ['node3', 'node4', 'node5'] as const;
export type HypervisorName = (typeof HYPERVISORS)[number];

/** Judges that a suite with hypervisors needs. */
export const LIBVIRT_JUDGES: readonly Judge[] = ['libvirtd', 'virsh', 'qemu-system-x86_64', 'qemu-img', 'curl'];

const SCRIPTS = join(__dirname, 'hypervisors');
const addressOf = (name: HypervisorName): string => name.replace('node', '10.150.0.');

export class Hypervisors {
  /** Starts node3, node4 and node5 at 10.150.0.3, .4 and .5. They have a bridge br0, and no pool. */
  public static async start(): Promise<Hypervisors> {
    const lab = new Hypervisors();
    const isUp = (name: HypervisorName): boolean => existsSync(lab.pathOn(name, '/run/libvirt/libvirt-sock'));
    await until('libvirtd listens', () => HYPERVISORS.every(isUp), 300_000);
    return lab;
  }

  /** The home and working folder of the operator. Programs in its bin/ come first. */
  public readonly folder = newFolder();
  /** A program that runs its arguments on the machine of the operator. */
  public readonly enter = join(this.folder, 'enter');
  private readonly network: ChildProcess;
  private readonly ended: Promise<unknown>;

  private constructor() {
    const { folder } = this;
    const namespaces = ['--mount', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const command = [join(SCRIPTS, 'network.sh'), folder, '3', '4', '5'];
    this.network = spawn('unshare', [...namespaces, ...command], { stdio: ['pipe', 'ignore', 'inherit'] });
    this.ended = once(this.network, 'exit');
    const ns = `/proc/${this.network.pid}/ns`;
    const lines = [
      '#!/bin/sh',
      `export HOME=${folder} TMPDIR=${folder} PATH=${folder}/bin:${SCRIPTS}:$PATH`,
      `exec nsenter --mount=${ns}/mnt --net=${ns}/net --pid=${ns}/pid_for_children env --chdir=${folder} "$@"`,
    ];
    mkdirSync(join(folder, 'bin'));
    writeFileSync(this.enter, `${lines.join('\n')}\n`, { mode: 0o755 });
  }

  /** Runs a line of bash on the machine of the operator. */
  public async shell(line: string, ...args: readonly string[]): Promise<Outcome> {
    return run(this.enter, ['bash', '-c', line, 'bash', ...args], { limit: 1_200_000 });
  }

  /** The same for a line that has to succeed: what it prints. */
  public async must(line: string, ...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.shell(line, ...args);
    if (code !== 0) throw new Error(`${line} ${args.join(' ')}: exit code ${code}\n${stdout}${stderr}`);
    return stdout.trim();
  }

  /** The words that run a command on a hypervisor. */
  public ssh(name: HypervisorName): string {
    return `${SCRIPTS}/ssh -- ${addressOf(name)}`;
  }

  /** Runs virsh on a hypervisor. */
  public async virsh(name: HypervisorName, command: string): Promise<string> {
    return this.must(`${this.ssh(name)} virsh --quiet ${command}`);
  }

  /** The names of the domains of a hypervisor, sorted. */
  public async domains(name: HypervisorName, filter = '--all'): Promise<readonly string[]> {
    return (await this.virsh(name, `list --name ${filter}`)).split('\n').filter(Boolean).sort();
  }

  /** The names of the files in the pool of a hypervisor, sorted. */
  public volumes(name: HypervisorName): readonly string[] {
    return readdirSync(this.volume(name, '')).sort();
  }

  /** The path of one of them on this machine. */
  public volume(name: HypervisorName, volume: string): string {
    return this.pathOn(name, `/var/lib/libvirt/images/${volume}`);
  }

  /** The path of a file of a hypervisor on this machine. */
  public pathOn(name: HypervisorName, path: string): string {
    return join(this.folder, name, path);
  }

  /** Makes a hypervisor unreachable for the time of an action. */
  public async without(name: HypervisorName, action: () => Promise<void>): Promise<void> {
    const route = join(this.folder, `${addressOf(name)}.pid`);
    renameSync(route, `${route}.cut`);
    try {
      await action();
    } finally {
      renameSync(`${route}.cut`, route);
    }
  }

  /** Ends the daemons and their machines, and removes their files. */
  public async stop(): Promise<void> {
    this.network.stdin?.end();
    await this.ended;
    removeFolder(this.folder);
  }
}
