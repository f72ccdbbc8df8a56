import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** The files of a CA below the folder of a cluster's secrets. */
export interface AuthorityFiles {
  readonly certificate: string;
  readonly key: string;
}

/** The CAs of a cluster: their names, as kubeadm gives them, and their files, where it has them in /etc/kubernetes. */
export const AUTHORITIES = {
  kubernetesCa: { commonName: 'kubernetes', certificate: 'pki/ca.crt', key: 'pki/ca.key' },
  frontProxyCa: { commonName: 'front-proxy-ca', certificate: 'pki/front-proxy-ca.crt', key: 'pki/front-proxy-ca.key' },
  etcdCa: { commonName: 'etcd-ca', certificate: 'pki/etcd/ca.crt', key: 'pki/etcd/ca.key' },
} as const satisfies Readonly<Record<string, AuthorityFiles & { readonly commonName: string }>>;

/** The keys that sign the tokens of service accounts. */
export const SERVICE_ACCOUNT = { publicKey: 'pki/sa.pub', privateKey: 'pki/sa.key' } as const;

/** The token with which hosts join. */
export const BOOTSTRAP_TOKEN = 'bootstrap-token';

/** The key that encrypts Secrets in etcd. */
export const ENCRYPTION_KEY = 'encryption-key';

/** The file of the first such key, or of one that replaces it. */
export function encryptionKeyFile(number: number): string {
  return number === 1 ? ENCRYPTION_KEY : `${ENCRYPTION_KEY}-${number}`;
}

/**
 * Says which form the folder has, when it is not the first one. The first form has no such file, so that folders of every release are
 * whole.
 */
const FORMAT = 'format';

/**
 * The reason why this release must leave a folder of secrets alone: a later one has made it, and may mean something else by its files.
 *
 * @param path The folder; `~/` means the home folder.
 */
export function newerFormat(path: string): string | undefined {
  const file = join(path.startsWith('~/') ? join(homedir(), path.slice(2)) : path, FORMAT);
  if (!existsSync(file)) return undefined;
  return `a newer version of the library has made the folder of secrets ${path}`;
}

/** The environment variable that holds a file: `pki/etcd/ca.crt` is `LAB_ETCD_CA_CRT` with the prefix `LAB`. */
export function variableOf(prefix: string, file: string): string {
  return `${prefix}_${file
    .replace(/^pki\//, '')
    .replace(/[^a-z0-9]/g, '_')
    .toUpperCase()}`;
}
