import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';

import { keyOfObject } from '../../../changes/lock/object-keys';
import { startObjectRow } from '../../../changes/target';
import { quoteBashWord } from '../../../core/output/bash-word';
import { fieldsAt } from '../../../core/schema/fields-at';
import { safeClusterName } from '../../../topology/cluster-name';
import { CommandError } from '../../system/errors';
import type { ClusterObject } from '../../system/kubectl';
import { section, shortened } from '../../system/section';
import type { ApplyRun } from '../apply-run';

/**
 * Saves live objects in a new private folder, and names the files.
 *
 * @throws CommandError if they cannot be written.
 */
export function saveObjects({ cluster, log }: ApplyRun, objects: readonly ClusterObject[]): void {
  if (objects.length === 0) return;
  try {
    const folder = createFolder(
      `${safeClusterName(cluster.name)}-${new Date().toISOString().replace(/[-:]|\.\d+/g, '')}-`,
    );
    const lines = objects.map((object, i) => {
      const key = keyOfObject(object);
      const file = join(folder, `${i + 1}-${key.replace(/[^\w.-]/g, '-').slice(0, 200)}.json`);
      writeFileSync(file, `${JSON.stringify(withoutVersion(object), undefined, 2)}\n`, { mode: 0o600, flush: true });
      return `${startObjectRow(key).subject}: ${quoteBashWord(file)}`;
    });
    const title = 'Saved the objects that apply did not create. `kubectl replace --filename FILE` puts one back:';
    log.write(section(title, shortened(lines)));
  } catch (e) {
    throw new CommandError(`no object was overwritten, because their copies cannot be saved: ${(e as Error).message}`);
  }
}

function createFolder(prefix: string): string {
  const parent = join(homedir(), '.kvorum', 'overwritten');
  try {
    mkdirSync(parent, { recursive: true, mode: 0o700 });
    return mkdtempSync(join(parent, prefix));
  } catch {
    // The home folder of a CI runner may be read-only.
    return mkdtempSync(join(tmpdir(), `kvorum-overwritten-${prefix}`));
  }
}

/** The API server would reject a copy that claims to be an earlier version. */
function withoutVersion(object: ClusterObject): ClusterObject {
  const { resourceVersion: _version, uid: _uid, managedFields: _fields, ...metadata } = fieldsAt(object, 'metadata');
  return { ...object, metadata };
}
