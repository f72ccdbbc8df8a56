/**
 * Terraform, with a provider of the tests in the place of Yandex Cloud's: see terraform-provider/main.go. It is in a
 * mirror in several versions, so that `terraform init` really chooses one. Nothing is downloaded, and nothing is made.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { run } from './run';
import { type Judge, judge, shared } from './shared';
import { yandexRules } from './terraform-rules';

/** The program that is asked: OpenTofu when KVORUM_TERRAFORM says `tofu`. */
const program: Judge = process.env.KVORUM_TERRAFORM === 'tofu' ? 'tofu' : 'terraform';

/** What a suite lists in its needs. */
export const terraformJudges: readonly Judge[] = [program, 'terraform-provider'];
export const terraformNeeds = { shared: ['upstream/yandex'], judges: terraformJudges };

/** The schemas of the shared data, by the version of the provider whose they are. */
const schemas = { '0.150.0': 'schema.json', '0.174.0': 'schema-0.174.0.json' } as const;

/** The versions that suites ask: the oldest one that the library allows, and a later one. */
export const providerVersions = ['0.150.0', '0.174.0'] as const;

/** What changes, by address, in the words of Terraform: `create`, `update`, `replace`, `delete`, `remove`... */
export type Actions = Readonly<Record<string, string>>;

export interface Verdict {
  readonly actions: Actions;
  /** Errors, one text each; none when it succeeds. */
  readonly errors: readonly string[];
}

/** A line of the provider's journal. */
export interface Change {
  readonly time: string;
  readonly phase: 'begin' | 'end';
  readonly type: string;
  /** What the resource is called in the cloud. */
  readonly name: string;
  readonly action: 'create' | 'update' | 'delete';
  /** Whether a machine does not run meanwhile: it is made, stopped or deleted. */
  readonly down: boolean;
}

export class Terraform {
  /** The folder with the mirror and the journal; removed by `stop`. */
  public readonly folder = mkdtempSync(join(tmpdir(), 'kvorum-terraform-'));
  /** For programs that run Terraform themselves. */
  public readonly env: Readonly<Record<string, string>>;
  private readonly journalFile = join(this.folder, 'journal.jsonl');

  /**
   * @param versions Those in the mirror. One without a schema of its own has that of the newest one before it.
   * @param downtime How long a machine is down that is made, stopped or deleted.
   * @param provider Yandex Cloud's own provider can be asked to validate: all else wants the cloud.
   */
  public constructor(
    versions: readonly string[] = providerVersions,
    downtime = '300ms',
    private readonly provider: 'terraform-provider' | 'yandex-provider' = 'terraform-provider',
  ) {
    for (const version of versions) this.provide(version);
    const settings = join(this.folder, 'terraform.rc');
    writeFileSync(settings, `provider_installation {\n  filesystem_mirror {\n    path = "${this.mirror}"\n  }\n}\n`);
    this.env = {
      TF_CLI_CONFIG_FILE: settings,
      TF_IN_AUTOMATION: '1',
      CHECKPOINT_DISABLE: '1',
      // Terraform spends half of its time on collecting garbage, and these stacks are small.
      GOGC: '800',
      KVORUM_TERRAFORM_JOURNAL: this.journalFile,
      KVORUM_TERRAFORM_DOWNTIME: downtime,
      // The name in the samples of test/yandex/bindings.ts.
      KVORUM_TERRAFORM_EXISTING: 'abc',
    };
  }

  /**
   * Prepares the folder of a stack; the version of the provider that Terraform has chosen.
   *
   * @param options Without a backend nothing can be applied, and nobody is asked for the state.
   */
  public async init(stack: string, { backend = true } = {}): Promise<string> {
    const { code, stdout, stderr } = await this.run(stack, [
      ...['init', '-input=false', '-no-color', `-backend=${backend}`],
    ]);
    if (code !== 0) throw new Error(`terraform init: exit code ${code}\n${stdout}${stderr}`);
    const lock = readFileSync(join(stack, '.terraform.lock.hcl'), 'utf8');
    return /^ {2}version\s*= "(.*)"$/m.exec(lock)?.[1] ?? 'none';
  }

  /** What `terraform validate` finds; nothing when the stack is valid. */
  public async validate(stack: string): Promise<readonly string[]> {
    const { stdout, stderr } = await this.run(stack, ['validate', '-json']);
    if (stdout === '') throw new Error(`terraform validate: ${stderr}`);
    const { diagnostics } = JSON.parse(stdout) as { diagnostics: readonly Diagnostic[] };
    return diagnostics.map(textOf);
  }

  /** What an apply would do now. */
  public async plan(stack: string): Promise<Verdict> {
    return this.changes(stack, ['plan', '-detailed-exitcode']);
  }

  /** Applies; what was planned and done. */
  public async apply(stack: string): Promise<Verdict> {
    return this.changes(stack, ['apply', '-auto-approve']);
  }

  /** The outputs of what was applied. */
  public async outputs(stack: string): Promise<Readonly<Record<string, unknown>>> {
    const { stdout } = await this.run(stack, ['output', '-json']);
    const outputs = JSON.parse(stdout) as Record<string, { readonly value: unknown }>;
    return Object.fromEntries(Object.entries(outputs).map(([name, { value }]) => [name, value]));
  }

  /** What the provider has done so far, in this order. */
  public journal(): readonly Change[] {
    if (!existsSync(this.journalFile)) return [];
    const lines = readFileSync(this.journalFile, 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as Change);
  }

  /** Begins a new journal. */
  public forget(): void {
    rmSync(this.journalFile, { force: true });
  }

  /** Removes everything. */
  public stop(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  private get mirror(): string {
    return join(this.folder, 'mirror');
  }

  private provide(version: string): void {
    const known = Object.keys(schemas) as (keyof typeof schemas)[];
    const nearest = known.filter((v) => minor(v) <= minor(version)).at(-1) ?? known[0]!;
    const schema = shared('upstream', 'yandex', schemas[nearest]);
    const data = join(this.folder, version);
    mkdirSync(data);
    writeFileSync(join(data, 'schema.json'), readFileSync(schema));
    writeFileSync(join(data, 'rules.json'), JSON.stringify(yandexRules(schema)));
    const program = `#!/bin/sh\nexec '${judge(this.provider)}' '${data}'\n`;
    const platform = `linux_${process.arch === 'x64' ? 'amd64' : process.arch}`;
    // OpenTofu looks for the same provider below the name of its own registry.
    for (const registry of ['registry.terraform.io', 'registry.opentofu.org']) {
      const folder = join(this.mirror, registry, 'yandex-cloud', 'yandex', version, platform);
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, `terraform-provider-yandex_v${version}`), program, { mode: 0o755 });
    }
  }

  private async changes(stack: string, words: readonly string[]): Promise<Verdict> {
    const { code, stdout, stderr } = await this.run(stack, [...words, '-json', '-input=false']);
    const events = stdout.split('\n').filter((line) => line.startsWith('{'));
    const actions: Record<string, string> = {};
    const errors: string[] = [];
    for (const event of events.map((line) => JSON.parse(line) as Event)) {
      if (event.type === 'planned_change') actions[event.change.resource.addr] = event.change.action;
      if (event.type === 'diagnostic' && event.diagnostic.severity === 'error') errors.push(textOf(event.diagnostic));
      if (event.type !== 'outputs') continue;
      for (const [name, { action }] of Object.entries(event.outputs)) {
        if (action !== undefined && action !== 'noop') actions[`output.${name}`] = action;
      }
    }
    // The exit code knows whether there is anything to do, and the events what it is: they must agree.
    const changes = Object.keys(actions).length > 0;
    const expected = errors.length > 0 ? 1 : words[0] === 'plan' && changes ? 2 : 0;
    if (code !== expected) throw new Error(`terraform ${words[0]}: exit code ${code}\n${stdout}${stderr}`);
    return { actions, errors };
  }

  private async run(stack: string, words: readonly string[]): ReturnType<typeof run> {
    return run(judge(program), words, { cwd: stack, env: this.env });
  }
}

/** The greatest number of machines that were down at the same time. */
export function mostDown(journal: readonly Change[]): number {
  let [now, most] = [0, 0];
  for (const { down, phase } of journal) {
    if (!down) continue;
    now += phase === 'begin' ? 1 : -1;
    most = Math.max(most, now);
  }
  return most;
}

interface Diagnostic {
  readonly severity: string;
  readonly summary: string;
  readonly detail?: string;
  readonly address?: string;
}

type Event =
  | { readonly type: 'diagnostic'; readonly diagnostic: Diagnostic }
  | {
      readonly type: 'planned_change';
      readonly change: { readonly resource: { readonly addr: string }; readonly action: string };
    }
  | { readonly type: 'outputs'; readonly outputs: Readonly<Record<string, { readonly action?: string }>> };

function textOf({ address, summary, detail }: Diagnostic): string {
  return [address, summary, detail].filter((text) => text !== undefined && text !== '').join(': ');
}

function minor(version: string): number {
  return Number(version.split('.')[1]);
}
