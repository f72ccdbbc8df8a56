import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

import type { IConstruct } from 'constructs';

import { KvorumError } from '../core';
import { printWarning } from '../core/errors/warn';
import { markedClusters } from '../topology/cluster-mark';
import { nameOf } from '../topology/cluster-name';
import type * as Yaml from '../yaml/read-string';
import { APP } from './codes';
import type { LocalState } from './synth/terraform';
import { ignoreState, validateUntrackedState } from './writer/ignored-state';
import type { OutputPlaces } from './writer/output';
import { containsPath, realPath } from './writer/real-path';
import { writeError } from './writer/writer';

/** What runs leave in a cluster's output folder. */
const RUN_FILE = /(?:\.journal|\.journal\.accepted|\.log|^machines\.txt)$/;

/** The files next to the output that no synth can write again: Terraform state, and the journals of runs. */
export class KeptFiles {
  /** The folders that `cdk8s synth` empties before it runs the program. */
  private readonly emptied: readonly string[];

  public constructor(
    private readonly app: IConstruct,
    private readonly places: OutputPlaces,
  ) {
    this.emptied = [process.env.CDK8S_OUTDIR, readCdk8sOutput()].filter((folder): folder is string => Boolean(folder));
  }

  /** The default `kvorumOutdir`, if `cdk8s synth` would empty it and the app uses another one. */
  public get formerOutput(): string | undefined {
    const former = join(this.places.manifests, '../kvorum.out');
    return this.emptiedFolderOf(former) === undefined || former === join(this.places.files) ? undefined : former;
  }

  /** Rejects a layout in which `cdk8s synth` would delete them, or git would commit a secret. */
  public validate(states: readonly LocalState[]): readonly KvorumError[] {
    return [...this.validateLayout(states), ...this.secretPaths(states).flatMap(validateUntrackedState)];
  }

  /**
   * Keeps the states of stacks with secrets out of git, before Terraform writes them.
   *
   * @throws KV1545 if a .gitignore cannot be written.
   */
  public ignore(states: readonly LocalState[]): void {
    try {
      this.secretPaths(states).forEach(ignoreState);
    } catch (e) {
      throw writeError(e);
    }
  }

  /**
   * Moves them out of the emptied folder, from their default places next to `outdir`. It never replaces a file.
   *
   * @throws KV1545 if one cannot be moved.
   */
  public move(states: readonly LocalState[]): void {
    const former = this.formerOutput;
    if (former === undefined) return;
    try {
      for (const state of states) moveState(dirname(former), this.pathOf(state));
      for (const name of markedClusters(this.app).map(nameOf)) {
        const from = join(former, name);
        const paths = existsSync(from) ? readdirSync(from, { recursive: true, encoding: 'utf8' }) : [];
        for (const path of paths.filter((one) => RUN_FILE.test(basename(one)))) {
          moveFile(join(from, path), join(this.places.files, name, path));
        }
      }
    } catch (e) {
      throw writeError(e);
    }
  }

  private validateLayout(states: readonly LocalState[]): readonly KvorumError[] {
    const { files, terraform, manifests } = this.places;
    const hasJournals = markedClusters(this.app).length > 0;
    const exposed = [
      ...(hasJournals ? [{ what: 'the journals of runbooks', path: files, prop: 'kvorumOutdir' }] : []),
      ...states.map((state) => ({
        what: 'the Terraform state',
        path: dirname(this.pathOf(state)),
        prop: 'terraformOutdir',
      })),
    ].filter(({ path }) => this.emptiedFolderOf(path) !== undefined);
    const [first] = exposed;
    if (first === undefined) return [];
    const emptied = this.emptiedFolderOf(first.path)!;
    const beside = join(manifests, '..');
    const home = join('state', relative(emptied, beside).replaceAll('../', ''));
    const isMoved = [files, terraform].every((folder) => realPath(dirname(folder)) === realPath(beside));
    const next = isMoved
      ? 'Keep `outdir`, and run the program once without cdk8s: it moves the existing files'
      : 'Move the existing files there';
    const lost = [...new Set(exposed.map(({ what, path }) => `${what} in ${path}`))].join(' and ');
    const details = {
      message: `\`cdk8s synth\` empties ${emptied}, which would delete ${lost}`,
      property: first.prop,
      given: first.prop === 'kvorumOutdir' ? files : terraform,
      allowed: `a folder outside ${emptied}`,
      fix: `set \`kvorumOutdir: '${home}/kvorum.out', terraformOutdir: '${home}/cdktf.out'\` on the app. ${next}`,
    };
    return [new KvorumError(APP.emptiedFolder, undefined, details)];
  }

  private secretPaths(states: readonly LocalState[]): readonly string[] {
    return states.filter(({ hasSecrets }) => hasSecrets).map((state) => this.pathOf(state));
  }

  private pathOf({ stack, path }: LocalState): string {
    return path.startsWith('/') ? path : join(this.places.terraform, 'stacks', stack, path);
  }

  private emptiedFolderOf(path: string): string | undefined {
    return this.emptied.find((folder) => containsPath(realPath(folder), realPath(path)));
  }
}

/** Git may have ignored the state in its former place. */
function moveState(folder: string, to: string): void {
  const from = join(folder, basename(to));
  if (!existsSync(from) || existsSync(to)) return;
  ignoreState(to);
  moveFile(`${from}.backup`, `${to}.backup`);
  moveFile(from, to);
}

function moveFile(from: string, to: string): void {
  if (!existsSync(from) || existsSync(to)) return;
  mkdirSync(dirname(to), { recursive: true });
  renameSync(from, to);
  printWarning(`Moved ${from} to ${to}.`);
}

/** The `output` of cdk8s.yaml. Undefined if cdk8s cannot run here. */
function readCdk8sOutput(): string | undefined {
  try {
    const text = readFileSync('cdk8s.yaml', 'utf8');
    if (!text.includes('output')) return 'dist';
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- few projects set it
    const { readYamlString } = require('../yaml/read-string') as typeof Yaml;
    return readYamlString(text, 'output') ?? 'dist';
  } catch {
    return undefined;
  }
}
