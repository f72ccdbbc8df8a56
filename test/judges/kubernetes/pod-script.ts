import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { newFolder, removeFolder } from '../../support/folders';
import { run } from '../run';
import { judge } from '../shared';

/** What shellcheck finds in a script of a manifest, and what Kubernetes would expand in it. Nothing, if all is well. */
export async function podScriptFaults(script: string): Promise<readonly string[]> {
  const folder = newFolder();
  try {
    const file = join(folder, 'script.sh');
    writeFileSync(file, script);
    const { stdout, stderr } = await run(judge('shellcheck'), ['--shell=sh', file]);
    const expanded = script.match(/\$\$|\$\([A-Z_]+\)/g) ?? [];
    return [stdout, stderr, ...expanded].filter((fault) => fault !== '');
  } finally {
    removeFolder(folder);
  }
}
