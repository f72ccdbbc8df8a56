import { renameSync } from 'node:fs';
import { join } from 'node:path';

import type { IgnoreRules } from '../../core/ignore-rules';
import { parseIgnoreRules, readOptionalFile } from '../../core/ignore-rules';
import type { OutputLock } from './output-lock';
import { RUN_PREFIX } from './run-name';
import { StagedFiles } from './staged-files';
import { withFileInErrors } from './writer';

/** The name of git's file of rules. */
export const IGNORE_FILE = '.gitignore';

const HEADER = '# Files with secrets, listed by kvorum.';

/** The text of a .gitignore that keeps its whole folder out of git. */
export const IGNORE_ALL = `# Files with secrets are among these. To commit the others, replace the * with /${IGNORE_FILE}.
*
`;

/** Whether the text of a .gitignore covers a file in its folder. */
export function ignoreTest(text: string): (path: string) => boolean {
  const lines = new Set(text.includes('!') ? [] : text.split('\n'));
  let rules: IgnoreRules | undefined;
  // Most synths find their own lines, and need not load the parser.
  return (path) => lines.has('*') || lines.has(lineFor(path)) || (rules ??= parseIgnoreRules(text)).ignores(path);
}

/**
 * Adds a line to the text of a .gitignore for each file that it does not cover. A pattern would also match
 * `external-secrets.k8s.yaml`, which may have no secret.
 *
 * @param text Undefined for a new file.
 */
export function withIgnored(text: string | undefined, paths: readonly string[]): string {
  // A new file ignores itself, so that `git status` stays clean.
  const start = text ?? `${HEADER}\n/${IGNORE_FILE}\n/${RUN_PREFIX}*\n`;
  const isIgnored = ignoreTest(start);
  const lines = paths.filter((path) => !isIgnored(path)).map(lineFor);
  if (lines.length === 0) return start;
  const header = start.includes(HEADER) ? [] : [HEADER, `/${RUN_PREFIX}*`];
  return `${[start.trimEnd(), ...header, ...lines.sort()].join('\n').trimStart()}\n`;
}

/** Removes the lines that `withIgnored` has added for these files. */
export function withoutIgnored(text: string, paths: readonly string[]): string {
  const start = text.indexOf(HEADER);
  if (start < 0) return text;
  const removed = new Set(paths.map(lineFor));
  const lines = text.slice(start).split('\n');
  return text.slice(0, start) + lines.filter((line) => !removed.has(line)).join('\n');
}

/** The text of a folder's .gitignore. Undefined if it has none. */
export function readIgnoreFile(folder: string): string | undefined {
  return readOptionalFile(join(folder, IGNORE_FILE));
}

/** Replaces the .gitignore of a locked folder, unless it has this text already. */
export function writeIgnoreFile(lock: OutputLock, folder: string, text: string): void {
  if (text === readIgnoreFile(folder)) return;
  const target = join(folder, IGNORE_FILE);
  renameSync(
    withFileInErrors(target, () => new StagedFiles(lock.folderIn(folder)).stage(Buffer.from(text), 0o644)),
    target,
  );
}

/** The rule that matches only this path. */
export function lineFor(path: string): string {
  return `/${path.replace(/[\\*?[\] ]/g, '\\$&')}`;
}
