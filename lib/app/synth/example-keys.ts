import type { IConstruct } from 'constructs';

import type { Finding } from '../../core';
import { KvorumError } from '../../core';
import { EXAMPLE_SSH_KEYS, SSH_KEY_PLACEHOLDER } from '../../core/secrets/example-ssh-keys';
import { APP } from '../codes';
import type { PendingFile } from './pending-file';

/** Finds example SSH keys in the output of a real synth. Many constructs can write a key, so this searches the files. */
export function findExampleKeys(
  app: IConstruct,
  files: readonly PendingFile[],
): { readonly errors: readonly KvorumError[]; readonly warnings: readonly Finding[] } {
  const describe = (key: string, what: string): readonly { readonly message: string }[] => {
    const base64 = key.split(' ')[1]!;
    const paths = files.filter((file) => asBuffer(file.publicContent()).includes(base64)).map(({ path }) => path);
    const more = paths.length > 1 ? ` and ${paths.length - 1} more` : '';
    return paths.length === 0 ? [] : [{ message: `${what} is in ${paths[0]}${more}` }];
  };
  return {
    errors: describe(SSH_KEY_PLACEHOLDER, 'SSH_KEY_PLACEHOLDER').map(
      (details) => new KvorumError(APP.placeholderKey, app, details),
    ),
    warnings: EXAMPLE_SSH_KEYS.flatMap((key) => describe(key, `the example SSH key ...${key.slice(-8)}`)).map(
      (details) => ({ type: APP.exampleKey, scope: app, details }),
    ),
  };
}

function asBuffer({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}
