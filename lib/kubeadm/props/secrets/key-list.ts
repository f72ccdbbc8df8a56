import { readdirSync } from 'node:fs';

import { KvorumError } from '../../../core/errors/error';
import { expandHome } from '../../../core/secrets/secret-sources';
import type { SecretValue } from '../../../core/secrets/secret-value';
import type { ClusterSecrets } from './cluster-secrets';

/**
 * Every encryption key among a cluster's secrets, as lines `key2 SECRET`: older snapshots need retired keys. Only the
 * key in use is required.
 */
export function listEncryptionKeys(secrets: ClusterSecrets, numberInUse: number): SecretValue {
  return secrets.encryptionKey.transformed('with-other-keys', () =>
    [...new Set([1, numberInUse, ...findKeyNumbers(secrets)])]
      .sort((a, b) => a - b)
      .map((number) => {
        try {
          return `key${number} ${secrets._encryptionKey(number)._resolve()}\n`;
        } catch (error) {
          if (KvorumError.isKvorumError(error)) return '';
          throw error;
        }
      })
      .join(''),
  );
}

/** The numbers that further keys may have, by the names of files or variables. */
function findKeyNumbers({ source }: ClusterSecrets): readonly number[] {
  const names = source.startsWith('env:') ? Object.keys(process.env) : listFolder(source.slice('file:'.length));
  return names.flatMap((name) => /encryption.key.(\d{1,4})$/i.exec(name)?.[1] ?? []).map(Number);
}

function listFolder(path: string): readonly string[] {
  try {
    return readdirSync(expandHome(path));
  } catch {
    // A folder may let its files be read, but not listed.
    return [];
  }
}
