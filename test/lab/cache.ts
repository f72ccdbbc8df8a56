/** What the lab builds once. An entry never changes, so labs of several checkouts can share the cache. */
import { createHash } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, renameSync } from 'node:fs';
import { join } from 'node:path';

import { must } from '../judges/run';
import { judgesFolder } from '../judges/shared';

export const sha256 = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');

/**
 * Returns the folder of an entry, and builds it if the cache has none for these inputs.
 *
 * @param inputs Everything that the result depends on.
 */
export async function cached(name: string, inputs: unknown, build: (folder: string) => Promise<void>): Promise<string> {
  const cache = join(judgesFolder, 'lab');
  const entry = join(cache, `${name}-${sha256(JSON.stringify(inputs)).slice(0, 12)}`);
  if (existsSync(entry)) return entry;
  mkdirSync(cache, { recursive: true });
  const draft = mkdtempSync(join(cache, 'draft-'));
  chmodSync(draft, 0o755);
  try {
    await build(draft);
    if (!existsSync(entry)) renameSync(draft, entry);
  } finally {
    // An interrupted debootstrap may leave /proc or /sys mounted.
    await must('rm', ['-rf', '--one-file-system', draft]);
  }
  return entry;
}
