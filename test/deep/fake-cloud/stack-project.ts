/** A program whose stacks are applied to a fake cloud with plain Terraform. */
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { transformSync } from '@swc/core';

import { put } from '../../existing/samples';
import type { FakeCloud } from '../../judges/fake-cloud';
import { checkout } from '../../package/built';

/** TypeScript files by their paths, among them `main.ts`. */
export type Sources = Readonly<Record<string, string>>;

export class StackProject {
  private readonly folder: string;

  public constructor(
    private readonly cloud: FakeCloud,
    sources: Sources,
  ) {
    this.folder = join(cloud.folder, 'project');
    put(this.folder, { 'cdk8s.yaml': 'language: typescript\napp: node main.js\n' });
    this.useSources(sources);
    this.useLibrary(checkout);
  }

  /** The IDs of the stacks, each after its dependencies. */
  public get stacks(): readonly string[] {
    const { stacks } = JSON.parse(readFileSync(this.at('cdktf.out/manifest.json'), 'utf8')) as {
      readonly stacks: Readonly<Record<string, { readonly dependencies: readonly string[] }>>;
    };
    const withDependencies = (id: string): string[] => [...stacks[id]!.dependencies.flatMap(withDependencies), id];
    return [...new Set(Object.keys(stacks).flatMap(withDependencies))];
  }

  public at(path: string): string {
    return join(this.folder, path);
  }

  public useSources(sources: Sources): void {
    const compiled = Object.entries(sources).map(([path, text]) => {
      const jsc = { parser: { syntax: 'typescript' }, target: 'es2022' } as const;
      return [path.replace(/\.ts$/, '.js'), transformSync(text, { module: { type: 'commonjs' }, jsc }).code] as const;
    });
    put(this.folder, Object.fromEntries(compiled));
  }

  /** @param library A built checkout. */
  public useLibrary(library: string): void {
    rmSync(this.at('node_modules'), { recursive: true, force: true });
    mkdirSync(this.at('node_modules'));
    symlinkSync(library, this.at('node_modules/kvorum'));
    for (const name of ['cdk8s', 'cdktf', 'constructs']) {
      symlinkSync(join(library, 'node_modules', name), this.at(`node_modules/${name}`));
    }
  }

  /** Replaces a string in a compiled file, and synthesizes the program. */
  public async edit(file: string, from: string, to: string): Promise<void> {
    const text = readFileSync(this.at(file), 'utf8');
    expect(text).toContain(from);
    writeFileSync(this.at(file), text.replace(from, to));
    await this.synth();
  }

  public async synth(): Promise<void> {
    await this.run('node main.js');
  }

  public kvorum(args: string, code = 0): Promise<string> {
    return this.run(`node node_modules/kvorum/build/cli/main.js ${args}`, code);
  }

  public terraform(stack: string, args: string): Promise<string> {
    return this.run(`terraform -chdir=cdktf.out/stacks/${stack} ${args}`);
  }

  public async apply(stacks = this.stacks): Promise<void> {
    for (const stack of stacks) {
      await this.terraform(stack, 'init -no-color');
      await this.terraform(stack, 'apply -auto-approve -no-color');
    }
  }

  /** @throws with the plan, if one of the stacks has changes. */
  public async expectEmptyPlans(stacks = this.stacks): Promise<void> {
    for (const stack of stacks) await this.terraform(stack, 'plan -detailed-exitcode -no-color');
  }

  private async run(command: string, code = 0): Promise<string> {
    const outcome = await this.cloud.run(`exec 2>&1; ${command}`, { cwd: this.folder, limit: 300_000 });
    if (outcome.code !== code) throw new Error(`${command}: exit code ${outcome.code}:\n${outcome.stdout}`);
    return outcome.stdout;
  }
}
