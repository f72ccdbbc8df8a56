/** A project for `kvorum apply`, with the real kubectl and API server. Its masters are folders, behind a mock of ssh. */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { quoteBashWord } from '../../../lib/core/output/bash-word';
import { judge } from '../../judges/shared';
import { checkout } from '../../package/built';
import { newFolder, removeFolder } from '../../support/folders';

// A host without a folder does not answer. The others run what they get, with their folder in front of each path.
const SSH = `#!/bin/bash
host=$MASTERS/\${@: -2:1}
[ -d "$host" ] || { echo "ssh: connect to host \${host##*/} port 22: No route to host" >&2; exit 255; }
echo 'Welcome: a banner'
exec bash -s < <(exec sed -u -E "s#([ =])/(run|var/lib|etc)/#\\1$host/\\2/#g" 2> /dev/null)
`;

// Notes that a step ran, and runs the test's script for it.
const STEP = `#!/bin/sh
echo "$1" >> ran
[ ! -e "on-$1" ] || . "./on-$1"
`;

export interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

export class ToyProject {
  public readonly folder = newFolder();
  public hasTerminal = false;
  private wish: object = {};

  /** @param masters The folder with the masters' folders. Two projects with the same one are two operators. */
  public constructor(
    private readonly kubeconfig: string,
    private readonly masters?: string,
  ) {
    for (const name of ['node_modules', 'home/.kvorum', 'masters']) mkdirSync(this.at(name), { recursive: true });
    this.useLibrary(checkout);
    copyFileSync(join(__dirname, 'toy-program.cjs'), this.at('main.cjs'));
    copyFileSync(kubeconfig, this.at('home/.kvorum/toy.conf'));
    this.write('cdk8s.yaml', 'app: node main.cjs\n');
    this.write('ssh', SSH);
    this.write('step', STEP);
    this.on('create', 'mkdir -p "$MASTERS/192.0.2.1/var/lib/etcd/member"');
    this.edit({});
    this.boot(1);
  }

  /** Installs the built package in a folder, with its command. */
  public useLibrary(folder: string): void {
    for (const [name, target] of Object.entries({ kvorum: folder, cdk8s: join(folder, 'node_modules/cdk8s') })) {
      rmSync(this.at(`node_modules/${name}`), { force: true });
      symlinkSync(target, this.at(`node_modules/${name}`));
    }
  }

  public at(path: string): string {
    return join(this.folder, path);
  }

  public read(path: string): string {
    return existsSync(this.at(path)) ? readFileSync(this.at(path), 'utf8') : '';
  }

  public write(path: string, text: string): void {
    mkdirSync(dirname(this.at(path)), { recursive: true });
    writeFileSync(this.at(path), text, { mode: 0o755 });
  }

  public edit(change: object): void {
    this.write('wish.json', JSON.stringify((this.wish = { ...this.wish, ...change })));
  }

  /** Sets what a step does. */
  public on(step: string, script = ''): void {
    this.write(`on-${step}`, script);
  }

  public boot(...numbers: readonly number[]): void {
    for (const number of numbers) mkdirSync(this.at(`masters/192.0.2.${number}/run`), { recursive: true });
  }

  /** The steps that have run since the last call. */
  public ran(): readonly string[] {
    const steps = this.read('ran').split('\n').slice(0, -1);
    rmSync(this.at('ran'), { force: true });
    return steps;
  }

  public start(line: string, env: object = {}, input = ''): { process: ChildProcess; ended: Promise<Ended> } {
    const words = [process.execPath, this.at('node_modules/kvorum/build/cli/main.js'), ...line.split(' ')];
    const [program, ...args] = this.hasTerminal
      ? ['script', '-qec', words.map((word) => quoteBashWord(word)).join(' '), '/dev/null']
      : words;
    const child = spawn(program!, args, {
      cwd: this.folder,
      env: {
        PATH: [dirname(judge('kubectl')), dirname(judge('sops')), dirname(process.execPath), process.env.PATH].join(
          ':',
        ),
        HOME: this.at('home'),
        TMPDIR: this.folder,
        KVORUM_SSH: this.at('ssh'),
        MASTERS: this.masters ?? this.at('masters'),
        KUBECACHEDIR: join(dirname(this.kubeconfig), 'kubectl'),
        WORD: 'hunter-2-hunter',
        ...env,
      },
    });
    const texts = { out: '', err: '' };
    child.stdout.setEncoding('utf8').on('data', (text: string) => (texts.out += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (texts.err += text));
    child.stdin.on('error', () => undefined).end(input);
    return { process: child, ended: once(child, 'close').then(([code]) => ({ code, ...texts })) };
  }

  public kvorum(line: string, env: object = {}, input = ''): Promise<Ended> {
    return this.start(line, env, input).ended;
  }

  /** Creates the cluster, and forgets which steps that took. */
  public async create(): Promise<void> {
    expect(await this.kvorum('apply --yes')).toMatchObject({ code: 0 });
    this.ran();
  }

  /** The subjects of the plan's rows. */
  public async openRows(): Promise<readonly string[]> {
    const [{ changes }] = JSON.parse((await this.kvorum('plan --json')).out);
    return changes.map(({ subject }: { subject: string }) => subject);
  }

  public remove(): void {
    removeFolder(this.folder);
  }
}
