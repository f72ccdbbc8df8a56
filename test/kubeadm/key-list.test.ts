import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterSecrets } from 'kvorum/kubeadm';

import { variableOf } from '../../lib/kubeadm/props/secrets/files';
import { listEncryptionKeys } from '../../lib/kubeadm/props/secrets/key-list';
import { requireKnownKeys } from '../../lib/kubeadm/props/secrets/known-keys';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const key = (fill: number): string => Buffer.alloc(32, fill).toString('base64');
/** The first key is gone, and the third is damaged. */
const FILES = Object.entries({
  'encryption-key-10': key(10),
  'encryption-key-2': `${key(2)}\r\n`,
  'encryption-key-3': 'x',
});
const EXPECTED = `key2 ${key(2)}\nkey10 ${key(10)}\n`;
const list = (secrets: ClusterSecrets, inUse: number): string =>
  listEncryptionKeys(requireKnownKeys(secrets, undefined, inUse), inUse)._resolve();

afterEach(() => jest.restoreAllMocks());

it("lists a folder's valid keys, and requires only the one in use", () => {
  for (const [name, text] of FILES) writeFileSync(join(folder(), name), text);
  expect(list(ClusterSecrets.fromDirectory(folder()), 2)).toBe(EXPECTED);
  expect(() => list(ClusterSecrets.fromDirectory(folder()), 3)).toThrow('KV1103');
});

it("lists the keys in variables, but not another cluster's", () => {
  const own = Object.fromEntries(FILES.map(([name, text]) => [variableOf('LAB', name), text]));
  jest.replaceProperty(process, 'env', { ...own, PROD_ENCRYPTION_KEY_4: key(4) });
  expect(list(ClusterSecrets.fromEnv('LAB'), 10)).toBe(EXPECTED);
});
