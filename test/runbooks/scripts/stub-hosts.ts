/** Hosts on which whole runbooks run without a network: each is a folder, and its programs answer what a test wants. */
import type { ChildProcess } from 'node:child_process';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ShapeHost } from 'kvorum/operations';

import type { Outcome } from '../../judges/run';
import { skipWithout } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { assertNoUnknownCommands, stubShellEnv } from '../stub-shell';

// This applies to every test file that imports these hosts.
skipWithout({ linux: true });

const STUBS = join(__dirname, 'stubs');

const KEYS = [...['ca', 'front-proxy-ca', 'etcd/ca'].flatMap((ca) => [`${ca}.crt`, `${ca}.key`]), 'sa.key', 'sa.pub'];

// Less than the limit of a test, which says nothing of what the script was doing.
const LONGEST_RUN = 540_000;

/** A line that a person types as soon as the script has said something. */
export interface Typed {
  /** The end of what the script says before. */
  readonly after: string;
  readonly line: string;
  /** Happens before it is typed. */
  readonly meanwhile?: () => void;
}

export class StubHosts {
  private readonly folder = newFolder();
  private script: ChildProcess | undefined;

  /** Hosts with power, and an etcd member on each. */
  public constructor(private readonly members: readonly ShapeHost[]) {
    const { folder } = this;
    const programs = join(folder, 'programs');
    for (const path of ['power', 'home/.kube', 'tmp']) mkdirSync(join(folder, path), { recursive: true });
    cpSync(STUBS, programs, { recursive: true });
    for (const { address } of members) {
      this.write(address, 'etcd');
      this.write(address, 'etc/kubernetes/admin.conf', 'current-context: prod\n');
      this.write(address, 'run/.keep');
      for (const key of KEYS) this.write(address, `etc/kubernetes/pki/${key}`);
      this.power(address, true);
    }
    this.knowMembers(members);
    this.chooseContext('prod');
  }

  /** What etcd says of its members. */
  public knowMembers(members: readonly ShapeHost[]): void {
    const lines = members.map(({ name, address }, i) =>
      [`a${i}`, 'started', name, `https://${address}:2380`, `https://${address}:2379`, 'false'].join(', '),
    );
    writeFileSync(join(this.folder, 'members'), `${lines.join('\n')}\n`);
  }

  public power(address: string, isOn: boolean): void {
    const file = join(this.folder, 'power', address);
    if (isOn) writeFileSync(file, '');
    else rmSync(file, { force: true });
  }

  /** Gives every host valid certificates for the stub of openssl. */
  public addCertificates(): void {
    for (const address of this.addresses) {
      for (const name of ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', 'etcd/server'])
        this.write(address, `etc/kubernetes/pki/${name}.crt`, 'valid');
    }
  }

  /** Writes a file on a host. */
  public write(address: string, path: string, text = ''): void {
    const file = join(this.folder, 'disks', address, path);
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, text);
  }

  /** A file on a host; undefined if there is none. */
  public read(address: string, path: string): string | undefined {
    return this.find(join('disks', address, path));
  }

  /** The path of a file of the operator. */
  public path(name: string): string {
    return join(this.folder, name);
  }

  /** A file of the operator, below the home folder or beside the script. */
  public find(path: string): string | undefined {
    const file = join(this.folder, path);
    return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  }

  /** The sum and the size of a file, as runbooks have them in names. */
  public sumOf(path: string): string {
    return execFileSync('cksum', { input: readFileSync(this.path(path)), encoding: 'utf8' })
      .trim()
      .replace(' ', '-');
  }

  /** Writes a file of the operator. */
  public keep(path: string, text: string | Uint8Array, mode = 0o644): void {
    const file = join(this.folder, path);
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, text, { mode });
  }

  /**
   * Overrides some commands of a program. The others go to its file in `stubs/`, or are unknown if it has none.
   *
   * @param cases The branches of a bash `case` over all arguments.
   */
  public override(program: string, cases: string): void {
    const otherwise = existsSync(join(STUBS, program)) ? `exec "$STUBS/${program}"` : 'unknown_command';
    const script = `#!/bin/bash\ncase $* in\n${cases}\n*) ${otherwise} "$@" ;;\nesac\n`;
    this.keep(`programs/${program}`, script, 0o755);
  }

  /** Removes a file of the operator, or one on the disk of a host. */
  public remove(path: string): void {
    rmSync(join(this.folder, path));
  }

  /** Sends a signal to the script that runs. */
  public signal(name: NodeJS.Signals): void {
    this.script?.kill(name);
  }

  public chooseContext(name: string): void {
    writeFileSync(join(this.folder, 'home/.kube/config'), `current-context: ${name}\n`);
  }

  /** Everything that was changed so far, by kubectl or on a host. */
  public get changes(): readonly string[] {
    return this.find('changes')?.trim().split('\n') ?? [];
  }

  /** Whether somebody has called a host. */
  public get isAsked(): boolean {
    return this.find('calls') !== undefined;
  }

  /** The variables of the operator's shell. */
  public get environment(): Readonly<Record<string, string>> {
    const { folder } = this;
    const programs = this.path('programs');
    return {
      ...{ PATH: `${programs}:${process.env.PATH ?? ''}`, HOME: this.path('home'), TMPDIR: this.path('tmp') },
      ...{ LAB: folder, KVORUM_SSH: join(programs, 'ssh'), STUBS, ...stubShellEnv(folder) },
    };
  }

  /** Runs a script as the operator, with a fake clock. Throws if it uses a command that the stubs do not know. */
  public async run(
    script: string,
    args: readonly string[] = [],
    typed?: Typed,
    env: Readonly<Record<string, string>> = {},
  ): Promise<Outcome> {
    const { folder } = this;
    const path = join(folder, 'runbook.sh');
    writeFileSync(path, script);
    const child = spawn('bash', [path, ...args], {
      env: { ...this.environment, ...env },
      stdio: 'pipe',
      detached: true,
    });
    this.script = child;
    let hung = '';
    const alarm = setTimeout(() => {
      hung = execFileSync('ps', ['-o', 'pid,ppid,stat,wchan:20,etime,args', '-g', `${child.pid}`], {
        encoding: 'utf8',
      });
      process.kill(-child.pid!, 'SIGKILL');
    }, LONGEST_RUN);
    let [stdout, stderr] = ['', ''];
    let isTyped = false;
    child.stdin.on('error', () => undefined);
    if (typed === undefined) child.stdin.end();
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text;
      if (typed === undefined || isTyped || !stdout.includes(typed.after)) return;
      isTyped = true;
      typed.meanwhile?.();
      child.stdin.end(`${typed.line}\n`);
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    const [code] = (await once(child, 'close')) as [number | null];
    clearTimeout(alarm);
    if (hung !== '') throw new Error(`the script hangs\n${stdout}${stderr}\n${hung}`);
    assertNoUnknownCommands(folder);
    return { code, stdout, stderr };
  }

  /** Removes everything. */
  public end(): void {
    if (this.script?.exitCode === null) this.script.kill('SIGTERM');
    removeFolder(this.folder);
  }

  /** The addresses of the hosts. */
  public get addresses(): readonly string[] {
    return this.members.map(({ address }) => address);
  }
}
