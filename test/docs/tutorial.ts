/** The commands and edits of a page, as a shell script that a test runs where the reader would type them. */
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { link } from '../lab/files';
import { buildDeclarations, checkout } from '../package/built';
import { textOf } from './guides';
import { blocksOf } from './page';

/** How the manual runs kvorum before it is installed. */
export const FROM_GIT = 'npx --allow-git=all --package git+GIT_URL kvorum';

/** The blocks of a page or of one of its sections, in order. */
function stepsOf(page: string, heading?: string) {
  const sections = textOf(page).split(/^(?=## )/m);
  const text =
    heading === undefined ? sections.join('') : sections.find((section) => section.startsWith(`## ${heading}\n`));
  if (text === undefined) throw new Error(`${page} has no section "${heading}"`);
  return blocksOf(text);
}

/** The commands of a page or of one of its sections. */
export function commandsOf(page: string, heading?: string): string {
  return stepsOf(page, heading)
    .filter(({ language }) => language === 'sh')
    .map(({ text }) => text)
    .join('');
}

/** Replaces text that a file must have. */
export function edit(file: string, ...changes: readonly (readonly [from: string | RegExp, to: string])[]): void {
  let text = readFileSync(file, 'utf8');
  for (const [from, to] of changes) {
    if (!(typeof from === 'string' ? text.includes(from) : from.test(text))) throw new Error(`no ${from} in:\n${text}`);
    text = text.replace(from, () => to);
  }
  writeFileSync(file, text);
}

/** A reader who follows pages in a home folder. Only the downloads of npm are replaced, by links to a built package. */
export class Reader {
  /** The project that the tutorials create. */
  public readonly project: string;
  public readonly program: string;
  private readonly command: string;
  private readonly exports: string[] = [];
  private folder: string;

  /**
   * @param run Runs a script with bash, and returns its output. It throws if the script fails.
   * @param library The folder of the package.
   */
  public constructor(
    public readonly home: string,
    private readonly run: (script: string) => Promise<string>,
    library = checkout,
  ) {
    if (library === checkout) buildDeclarations();
    this.folder = home;
    this.project = join(home, 'my-cluster');
    this.program = join(this.project, 'cluster.ts');
    this.command = join(library, 'build/cli/main.js');
    const modules = join(home, 'downloads');
    mkdirSync(modules, { recursive: true });
    for (const name of readdirSync(join(checkout, 'node_modules')).filter((one) => !/^(\.|kvorum$)/.test(one)))
      link(join(modules, name), join(checkout, 'node_modules', name));
    link(join(modules, 'kvorum'), library);
    link(join(modules, '.bin/tsc'), join(checkout, 'node_modules/.bin/tsc'));
    link(join(modules, '.bin/kvorum'), this.command);
    chmodSync(this.command, 0o755);
    writeFileSync(join(home, '.gitconfig'), '[user]\nname = reader\nemail = reader@example.org\n');
  }

  /** Applies the edits of a section to `cluster.ts`, and runs its commands, in the order of the page. */
  public async follow(page: string, heading: string, adapt = (commands: string) => commands): Promise<string> {
    let output = '';
    for (const { language, text } of stepsOf(page, heading)) {
      if (language === 'sh') output += await this.type(adapt(text));
      if (language === 'diff') edit(this.program, [linesOf(text, '-'), linesOf(text, '+')]);
    }
    return output;
  }

  /** Runs commands with the folder and the variables that the earlier ones have left. */
  public async type(commands: string): Promise<string> {
    const offline = commands
      .replace(FROM_GIT, this.command)
      .replace(/^npm install$/m, 'cp -a ~/downloads node_modules');
    const settings = `export HOME=${this.home} npm_config_update_notifier=false npm_config_progress=false; unset CI`;
    const output = await this.run([`set -e; ${settings}; cd ${this.folder}`, ...this.exports, offline].join('\n'));
    this.exports.push(...(commands.match(/^export .*/gm) ?? []));
    if (/^cd my-cluster$/m.test(commands)) this.folder = this.project;
    return output;
  }
}

/** One side of a diff. */
function linesOf(diff: string, side: '-' | '+'): string {
  return [...diff.matchAll(new RegExp(`^[ ${side}](.*\\n)`, 'gm'))].map(([, line]) => line).join('');
}
