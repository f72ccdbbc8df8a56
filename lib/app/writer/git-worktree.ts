import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

import type { IgnoreRules } from '../../core/ignore-rules';
import { readIgnoreRules, readOptionalFile } from '../../core/ignore-rules';

/** A git worktree, read from its files without running git. */
export class GitWorktree {
  /** The worktree that a folder is in. */
  public static around(folder: string): GitWorktree | undefined {
    for (let at = folder; ; at = dirname(at)) {
      if (existsSync(join(at, '.git'))) return new GitWorktree(at);
      if (at === dirname(at)) return undefined;
    }
  }

  private readonly known = new Map<string, IgnoreRules | undefined>();
  private readonly general: readonly IgnoreRules[];

  private constructor(public readonly root: string) {
    const config = process.env.XDG_CONFIG_HOME ?? join(homedir(), '.config');
    const files = [join(commonFolder(join(root, '.git')), 'info/exclude'), join(config, 'git/ignore')];
    this.general = files.map((file) => this.rulesOf(file)).filter((rules) => rules !== undefined);
  }

  /**
   * Whether git ignores a file.
   *
   * @param path Relative to the worktree, with forward slashes.
   */
  public ignores(path: string): boolean {
    const parts = path.split('/');
    // A file below an ignored folder cannot be re-included.
    return parts.some((_, i) => {
      const isFolder = i < parts.length - 1;
      return this.decide(parts.slice(0, i + 1), isFolder ? '/' : '');
    });
  }

  /**
   * Whether git tracks a file in a folder.
   *
   * @param folder Relative to the worktree, with forward slashes.
   */
  public tracksIn(folder: string): boolean {
    try {
      const index = readFileSync(join(ownFolder(join(this.root, '.git')), 'index'));
      // Up to version 3, the index contains plain paths. For later versions, files count as tracked.
      return index.readUInt32BE(4) > 3 || index.includes(`${folder}/`);
    } catch {
      return false;
    }
  }

  /** The rules nearest to the path take precedence, then the repository's, then the user's. */
  private decide(parts: readonly string[], end: string): boolean {
    const below = (depth: number): string => parts.slice(depth).join('/') + end;
    for (let depth = parts.length - 1; depth >= 0; depth--) {
      const rules = this.rulesOf(join(this.root, ...parts.slice(0, depth), '.gitignore'));
      const result = rules?.test(below(depth));
      if (result?.ignored === true || result?.unignored === true) return result.ignored;
    }
    for (const rules of this.general) {
      const result = rules.test(below(0));
      if (result.ignored || result.unignored) return result.ignored;
    }
    return false;
  }

  private rulesOf(file: string): IgnoreRules | undefined {
    if (!this.known.has(file)) this.known.set(file, readIgnoreRules(file));
    return this.known.get(file);
  }
}

/** The folder with a worktree's index. In a linked worktree or a submodule, `.git` is a file. */
function ownFolder(git: string): string {
  const [, linked] = /^gitdir: (.*)/.exec(readOptionalFile(git) ?? '') ?? [];
  return linked === undefined ? git : resolve(dirname(git), linked.trimEnd());
}

/** The folder that all worktrees of a repository share. */
function commonFolder(git: string): string {
  const folder = ownFolder(git);
  return resolve(folder, readOptionalFile(join(folder, 'commondir'))?.trim() ?? '.');
}
