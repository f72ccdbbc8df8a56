/** A project from `kvorum init` whose `apply.sh` runs against the fake cloud. `machines.cjs` answers for its machines. */
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { transformSync } from 'esbuild';

import { edit } from '../../docs/tutorial';
import type { FakeCloud } from '../../judges/fake-cloud';
import { FOLDER_ID } from '../../judges/fake-cloud';
import type { Outcome } from '../../judges/run';
import { must } from '../../judges/run';
import { SSH_KEY } from '../../machine/cloud-clusters';
import { checkout } from '../../package/built';
import { assertNoUnknownCommands } from '../../runbooks/stub-shell';
import { KUBECTL } from '../../terraform/stubs';
import { KVORUM } from '../infrastructures/project';

const [NODE, MAIN] = KVORUM;
type Edits = readonly (readonly [from: string | RegExp, to: string])[];

/** Zones other than the default ones. Only the real cloud accepts no new machines in b. */
export const IN_ZONES_A_B_D: Edits = [
  ['publicApi: true,', "publicApi: true, zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'],"],
  [
    'MultiMasterCluster(app,',
    "MultiMasterCluster((require('kvorum').Findings.of(app).acknowledge('KV7115', 'a fake'), app),",
  ],
];

export interface Result {
  readonly output: string;
  /** The cloud's journal, with the drains, uncordons and grown filesystems in their places. */
  readonly changes: readonly string[];
}

export class CloudProject {
  /** Creates it in the folder `project` of `home`, and synthesizes it. */
  public static async init(cloud: FakeCloud, home: string, ...edits: Edits): Promise<CloudProject> {
    const project = new CloudProject(cloud, home, 'project');
    writeFileSync(join(home, 'key.pub'), SSH_KEY);
    const words = 'init project --yes --distribution kubeadm --infrastructure yandex --ssh-key key.pub';
    await must(NODE, [MAIN, ...words.split(' ')], { cwd: home });
    await must(NODE, [MAIN, 'secrets', 'init', 'secrets'], { cwd: project.folder });

    for (const folder of ['mocks', 'node_modules']) mkdirSync(join(home, folder));
    symlinkSync(checkout, join(home, 'node_modules/kvorum'));
    for (const name of ['cdktf', 'constructs']) {
      symlinkSync(join(checkout, 'node_modules', name), join(home, 'node_modules', name));
    }
    const addMock = (name: string, text: string) => writeFileSync(project.mock(name), text, { mode: 0o755 });
    addMock('kubectl-stub', KUBECTL);
    for (const name of ['ssh', 'kubectl']) {
      addMock(name, `#!/bin/sh\nexec '${NODE}' '${join(__dirname, 'machines.cjs')}' ${name} "$@"\n`);
    }
    writeFileSync(project.path('cdk8s.yaml'), 'app: node main.js\n');
    await project.synth([/folderId = .*/, `folderId = '${FOLDER_ID}';`], ...edits);
    writeFileSync(project.mock('context'), Buffer.from(project.read('kvorum.out/prod/ca.crt')).toString('base64'));
    return project;
  }

  public readonly folder: string;

  private constructor(
    private readonly cloud: FakeCloud,
    private readonly home: string,
    name: string,
  ) {
    this.folder = join(home, name);
  }

  public path(file: string): string {
    return join(this.folder, file);
  }

  public read(file: string): string {
    return readFileSync(this.path(file), 'utf8');
  }

  /** The lines of machines.txt. */
  public get machines(): readonly string[] {
    return this.read('kvorum.out/prod/machines.txt').trim().split('\n').slice(1);
  }

  /** Edits cluster.ts, and runs the program. It skips the type check, which takes longer than Terraform. */
  public async synth(...edits: Edits): Promise<void> {
    edit(this.path('cluster.ts'), ...edits);
    for (const name of ['cluster', 'main', 'compile-cache']) {
      const { code } = transformSync(this.read(`${name}.ts`), { loader: 'ts', format: 'cjs' });
      writeFileSync(this.path(`${name}.js`), code);
    }
    await must(NODE, ['main.js'], { cwd: this.folder });
  }

  /** A copy without the generated files, which is then edited and synthesized. */
  public async clone(name: string, ...edits: Edits): Promise<CloudProject> {
    const clone = new CloudProject(this.cloud, this.home, name);
    cpSync(this.folder, clone.folder, { recursive: true, filter: (path) => !/\/(dist|\w+\.out)$/.test(path) });
    await clone.synth(...edits);
    return clone;
  }

  public apply(words = '', code = 0): Promise<Result> {
    return this.run(`kvorum.out/*/apply.sh ${words}`, code);
  }

  /** Runs a command in the cloud's namespace, and checks its exit code, and that it leaves no plan or override. */
  public async run(command: string, code = 0): Promise<Result> {
    const { cloud } = this;
    const start = cloud.world.journal.length;
    writeFileSync(this.mock('steps'), '');
    const outcome = await this.start(command);
    if (outcome.code !== code) throw new Error(`exit code ${outcome.code}:\n${outcome.stdout}`);
    assertNoUnknownCommands(this.mock(''));
    const stacks = this.path('cdktf.out/stacks');
    const files = readdirSync(stacks).flatMap((stack) => readdirSync(join(stacks, stack)));
    expect(files.filter((file) => /\.tfplan$|_override|_lookup/.test(file))).toEqual([]);

    const changes = cloud.world.journal.slice(start);
    for (const [, position, step] of [...readFileSync(this.mock('steps'), 'utf8').matchAll(/(\d+) (.*)/g)].reverse()) {
      changes.splice(Number(position) - start, 0, step!);
    }
    return { output: outcome.stdout, changes };
  }

  /** Like `run`, without its checks. */
  public start(command: string): Promise<Outcome> {
    const { cloud } = this;
    const env = {
      PATH: `${this.mock('')}:${cloud.bin}:${process.env.PATH}`,
      ...{ WORLD: cloud.worldFile, MOCKS: this.mock(''), UNKNOWN_COMMANDS: this.mock('unknown-commands') },
      KVORUM_LIMIT: '600',
    };
    return cloud.run(`exec 2>&1; ${command}`, { cwd: this.folder, env, limit: 1_200_000 });
  }

  private mock(name: string): string {
    return join(this.home, 'mocks', name);
  }
}
