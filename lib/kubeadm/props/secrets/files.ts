import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { expandHome } from '../../../core/secrets/secret-sources';

/** A CA's files in the cluster's secrets folder. */
export interface AuthorityFiles {
  readonly certificate: string;
  readonly key: string;
}

/** A cluster's CAs: their kubeadm names, and their files as kubeadm lays them out in /etc/kubernetes. */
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

/** The file of the first encryption key, or of a later one that replaces it. */
export function encryptionKeyFile(number: number): string {
  return number === 1 ? ENCRYPTION_KEY : `${ENCRYPTION_KEY}-${number}`;
}

/**
 * The file with the folder's format version. The first format has no such file, so that folders from every release are
 * complete.
 */
const FORMAT = 'format';

/**
 * Why this release must not use a secrets folder: a later release created it, and its files may have a different
 * meaning.
 *
 * @param path The folder; `~/` means the home folder.
 */
export function newerFormat(path: string): string | undefined {
  const file = join(expandHome(path), FORMAT);
  if (!existsSync(file)) return undefined;
  return `the secrets folder ${path} was created by a newer version of kvorum`;
}

/** The environment variable that holds a file: `pki/etcd/ca.crt` is `LAB_ETCD_CA_CRT` with the prefix `LAB`. */
export function variableOf(prefix: string, file: string): string {
  return `${prefix}_${file
    .replace(/^pki\//, '')
    .replace(/[^a-z0-9]/g, '_')
    .toUpperCase()}`;
}
