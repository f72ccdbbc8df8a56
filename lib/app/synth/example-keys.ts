import type { IConstruct } from 'constructs';

import type { FindingType } from '../../core';
import { KvorumError } from '../../core';
import { EXAMPLE_SSH_KEYS, SSH_KEY_PLACEHOLDER } from '../../core/secrets/example-ssh-keys';
import { APP } from '../codes';
import type { PendingFile } from './pending-file';

/** Finds example SSH keys in the output of a real synth. Many constructs can write a key, so this searches the files. */
export function findExampleKeys(app: IConstruct, files: readonly PendingFile[]): readonly KvorumError[] {
  // Plans and runbooks also have the deployed values, and so the key that the program is replacing.
  const current = files.filter(({ path }) => !/\/(?:plan\.json$|runbooks\/)/.test(path));
  const find = (type: FindingType, key: string, what: string): readonly KvorumError[] => {
    const base64 = key.split(' ')[1]!;
    const paths = current.filter((file) => asBuffer(file.publicContent()).includes(base64)).map(({ path }) => path);
    const more = paths.length > 1 ? ` and ${paths.length - 1} more` : '';
    return paths.length === 0 ? [] : [new KvorumError(type, app, { message: `${what} is in ${paths[0]}${more}` })];
  };
  return [
    ...find(APP.placeholderKey, SSH_KEY_PLACEHOLDER, 'SSH_KEY_PLACEHOLDER'),
    ...EXAMPLE_SSH_KEYS.flatMap((key) => find(APP.exampleKey, key, `the example SSH key ...${key.slice(-8)}`)),
  ];
}

function asBuffer({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}
