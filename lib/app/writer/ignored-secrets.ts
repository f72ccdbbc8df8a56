import { lstatSync, readdirSync, renameSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';

import { APP } from '../codes';
import { GitWorktree } from './git-worktree';
import type { OutputFolder } from './output-folder';
import type { OutputLock } from './output-lock';
import { realPath } from './real-path';
import { RUN_PREFIX } from './run-name';
import { StagedFiles } from './staged-files';
import type { Writer, WriteWarning } from './writer';
import { LIST_NAME, SECRET_LIST_NAME } from './written-list';

/** Keeps files with secrets out of git, or explains how to. */
export class IgnoredSecrets {
  public readonly warnings: readonly WriteWarning[];
  /** The folders that get a .gitignore, with its text. */
  private readonly homes = new Map<string, string>();

  /** @param writers What is about to be written. */
  public constructor(writers: readonly Writer[]) {
    this.warnings = writers.flatMap((writer) => writer.folders.flatMap((folder) => this.warningOf(writer, folder)));
  }

  /** Writes the .gitignore files. */
  public write(lock: OutputLock): void {
    for (const [home, text] of this.homes) {
      const temporary = new StagedFiles(lock.folderIn(home)).stage(Buffer.from(text), 0o644);
      renameSync(temporary, join(home, '.gitignore'));
    }
  }

  private warningOf(writer: Writer, folder: OutputFolder): readonly WriteWarning[] {
    const secrets = folder.files.filter(({ secret }) => secret).map(({ path }) => path);
    const root = realPath(folder.root);
    const worktree = secrets.length === 0 ? undefined : GitWorktree.around(root);
    if (worktree === undefined) return [];
    const place = relative(worktree.root, root).split(sep).join('/');
    const at = (path: string): string => (place === '' ? path : `${place}/${path}`);
    const open = secrets.filter((path) => !worktree.ignores(at(path)));
    const [first] = open;
    if (first === undefined) return [];
    const more = open.length === 1 ? '' : ` and ${open.length - 1} more`;
    const taken = `git does not ignore ${join(folder.name, first)}${more}`;
    if (folder.root === writer.home && place !== '' && isOurs(writer, folder)) {
      // A user who has committed the other files will also want to commit new ones.
      const isCommitted = worktree.tracksIn(place);
      this.homes.set(folder.root, isCommitted ? rulesFor(open) : RULES);
      const kept = isCommitted ? 'keeps out those with secrets' : 'keeps the whole folder out';
      return [warning(`${taken}: ${join(folder.name, '.gitignore')} is written, which ${kept}`)];
    }
    const lines = [...new Set(open.map((path) => lineFor(at(path))))];
    return [warning(`${taken}: add ${lines.join(' and ')} to ${join(worktree.root, '.gitignore')}`)];
  }
}

const RULES = `# Files with secrets are among these. To commit the others, name those with secrets here in place of all.
*
`;

function rulesFor(paths: readonly string[]): string {
  return `# Files with secrets.\n${[...new Set(paths.map(lineFor))].sort().join('\n')}\n`;
}

function warning(message: string): WriteWarning {
  return { type: APP.secretNotIgnored, message };
}

/** Whether the folder that holds the list contains only our files. Users may want to commit other files there. */
function isOurs(writer: Writer, folder: OutputFolder): boolean {
  const names = new Set([LIST_NAME, SECRET_LIST_NAME]);
  for (const path of [...writer.knownPaths, ...folder.files.map((file) => join(folder.root, file.path))]) {
    if (path.startsWith(folder.root + sep)) names.add(path.slice(folder.root.length + 1).split(sep)[0]!);
  }
  const isOwnRoot = (name: string): boolean => writer.folders.some(({ root }) => root === join(folder.root, name));
  return readdirSync(folder.root).every(
    (name) =>
      names.has(name) ||
      name.startsWith(RUN_PREFIX) ||
      (isOwnRoot(name) && lstatSync(join(folder.root, name)).isDirectory()),
  );
}

/** The .gitignore line for a file. All manifests with secrets share a name suffix. */
function lineFor(path: string): string {
  const [, end] = /-secrets(\.[^/]*)$/.exec(path) ?? [];
  const literal = (text: string): string => text.replace(/[\\*?[\] ]/g, '\\$&');
  if (end === undefined) return `/${literal(path)}`;
  const above = dirname(path);
  return `/${above === '.' ? '' : `${literal(above)}/`}*${literal(basename(`-secrets${end}`))}`;
}
