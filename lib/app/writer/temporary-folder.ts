import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { KvorumError, raise } from '../../core/errors/error';
import { APP } from '../codes';

/**
 * Creates a folder in the system's temporary folder.
 *
 * @throws KV1548
 */
export function createTemporaryFolder(prefix: string): string {
  try {
    return mkdtempSync(join(tmpdir(), prefix));
  } catch (e) {
    const code = (e as NodeJS.ErrnoException).code ?? 'unknown error';
    const message = `no folder can be created in ${tmpdir()}: ${code}`;
    return raise(new KvorumError(APP.noTemporaryFolder, undefined, { message }));
  }
}
