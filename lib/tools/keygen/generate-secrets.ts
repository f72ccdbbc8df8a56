import { createPrivateKey, createPublicKey, generateKeyPairSync, randomBytes, randomInt } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { chmodSync, closeSync, existsSync, fsyncSync, linkSync, openSync, readdirSync } from 'node:fs';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { trackedFiles } from '../../app/writer/git-index';
import { IGNORE_FILE, readIgnoreFile, withIgnored, writeIgnoreFile } from '../../app/writer/ignore-file';
import { trackedSecretsError } from '../../app/writer/ignored-secrets';
import { OutputLock } from '../../app/writer/output-lock';
import { RUN_PREFIX } from '../../app/writer/run-name';
import { raise } from '../../core/errors/error';
import { singleQuote } from '../../core/output/bash-word';
import {
  AUTHORITIES,
  BOOTSTRAP_TOKEN,
  ENCRYPTION_KEY,
  encryptionKeyFile,
  SERVICE_ACCOUNT,
} from '../../kubeadm/props/secrets/files';
import { CommandError } from '../system/errors';
import { createFolders } from '../system/files';
import type { KeyAlgorithm } from './key-algorithms';
import { createSelfSignedAuthority } from './self-signed';

const KEY_MAKERS: Readonly<Record<KeyAlgorithm, () => KeyObject>> = {
  'ECDSA-P256': () => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey,
  'ECDSA-P384': () => generateKeyPairSync('ec', { namedCurve: 'P-384' }).privateKey,
  'RSA-2048': () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey,
  'RSA-3072': () => generateKeyPairSync('rsa', { modulusLength: 3072 }).privateKey,
  'RSA-4096': () => generateKeyPairSync('rsa', { modulusLength: 4096 }).privateKey,
};

/** The reason why secrets cannot be generated. */
class KeygenError extends CommandError {}

// The same validity as the CAs that kubeadm generates.
const DAYS = 3650;
const TOKEN_LETTERS = 'abcdefghijklmnopqrstuvwxyz0123456789';
const OWNER_ONLY = 0o700;
const SECRET_MODE = 0o600;
const IGNORE_SECRETS = '# The keys of a cluster. Keep a copy, but not in git.\n*\n';

interface Step {
  readonly file: string;
  /** Generates the content. `read` returns the content of a file from an earlier step. */
  readonly make: (read: (file: string) => string) => string;
  /** The file that must not exist without this one. */
  readonly owner?: string;
  /** The message if `owner` exists and this file does not. */
  readonly lost?: (folder: string) => string;
}

/**
 * Generates the secrets that are missing in a folder, and leaves the others unchanged. A .gitignore is written first.
 *
 * Each file gets its final name only when it is complete, and a key is written before anything derived from it. So the
 * next run can always continue after an interrupted one.
 *
 * @param keyNumber The number of a Secret encryption key to generate in addition to the first one.
 * @returns The generated files.
 * @throws KeygenError and KV1582 before anything is written, and file system errors.
 */
export function initSecrets(folder: string, algorithm: KeyAlgorithm, keyNumber = 1): readonly string[] {
  createFolders(folder, OWNER_ONLY);
  const steps = [
    ...stepsFor(KEY_MAKERS[algorithm]),
    ...(keyNumber === 1 ? [] : [{ file: encryptionKeyFile(keyNumber), make: newEncryptionKey }]),
  ];
  rejectForeignFiles(folder, steps);
  rejectTrackedFiles(folder, steps);
  chmodSync(folder, OWNER_ONLY);
  const lock = OutputLock.take([folder]);
  try {
    for (const run of lock.ended) rmSync(run.folder, { recursive: true, force: true });
    const missing = steps.filter(({ file }) => !existsSync(join(folder, file)));
    const lost = missing.filter(({ owner }) => owner !== undefined && existsSync(join(folder, owner)));
    if (lost.length > 0)
      throw new KeygenError(lost.map((step) => step.lost?.(folder) ?? missingKeyMessage(folder, step)).join('\n'));
    const rules = readIgnoreFile(folder) ?? IGNORE_SECRETS;
    writeIgnoreFile(lock, folder, withIgnored(rules, privateFiles(steps)));
    for (const { file, make } of missing) {
      const content = make((name) => readFileSync(join(folder, name), 'utf8'));
      place(content, join(lock.folderIn(folder), 'new'), join(folder, file));
    }
    return missing.map(({ file }) => file);
  } finally {
    lock.release();
  }
}

function stepsFor(newKey: () => KeyObject): readonly Step[] {
  const key = (): string => {
    const made = newKey();
    return made.export({ type: made.asymmetricKeyType === 'rsa' ? 'pkcs1' : 'sec1', format: 'pem' });
  };
  const { publicKey, privateKey } = SERVICE_ACCOUNT;
  return [
    // Written first, so that an interrupted run never leaves service account keys without an encryption key.
    {
      file: ENCRYPTION_KEY,
      make: newEncryptionKey,
      owner: publicKey,
      lost: lostEncryptionKey,
    },
    ...Object.values(AUTHORITIES).flatMap(({ commonName, certificate, key: file }): Step[] => [
      { file, make: key, owner: certificate },
      { file: certificate, make: (read) => createSelfSignedAuthority(commonName, createPrivateKey(read(file)), DAYS) },
    ]),
    { file: privateKey, make: key, owner: publicKey },
    {
      file: publicKey,
      make: (read) => createPublicKey(read(privateKey)).export({ type: 'spki', format: 'pem' }),
    },
    { file: BOOTSTRAP_TOKEN, make: () => `${randomLetters(6)}.${randomLetters(16)}\n` },
  ];
}

function newEncryptionKey(): string {
  return `${randomBytes(32).toString('base64')}\n`;
}

function randomLetters(count: number): string {
  return Array.from({ length: count }, () => TOKEN_LETTERS[randomInt(TOKEN_LETTERS.length)]).join('');
}

/** The folder is made private to its owner, so it must not be used for anything else. */
function rejectForeignFiles(folder: string, steps: readonly Step[]): void {
  if (steps.some(({ file }) => existsSync(join(folder, file)))) return;
  const known = [IGNORE_FILE, ...steps.map(({ file }) => file.split('/')[0])];
  const other = readdirSync(folder).find((name) => !known.includes(name) && !name.startsWith(RUN_PREFIX));
  if (other !== undefined)
    throw new KeygenError(`${folder} holds other files (${other}): name a folder for the secrets alone`);
}

function rejectTrackedFiles(folder: string, steps: readonly Step[]): void {
  const tracked = trackedFiles(folder);
  const taken = privateFiles(steps).filter((file) => tracked.has(file));
  if (taken.length > 0) raise(trackedSecretsError(folder, taken));
}

function privateFiles(steps: readonly Step[]): readonly string[] {
  return steps.map(({ file }) => file).filter((file) => !/\.(?:crt|pub)$/.test(file));
}

function missingKeyMessage(folder: string, { file, owner = '' }: Step): string {
  return (
    `${join(folder, owner)} exists, but its key ${file} is missing: restore the key. ` +
    `A new key would not work for an existing cluster; for a new cluster, remove ${owner}`
  );
}

function lostEncryptionKey(folder: string): string {
  const file = singleQuote(join(folder, ENCRYPTION_KEY));
  return (
    `${folder} has the keys of a cluster, but ${ENCRYPTION_KEY} is missing: restore it. A new key could not decrypt the ` +
    `Secrets of the cluster. For a new cluster, name another folder; for one that has never encrypted Secrets, make the key ` +
    `yourself: (umask 077; head -c 32 /dev/urandom | base64 > ${file})`
  );
}

/** Writes a file under a temporary name and then gives it its final name, never overwriting another file. */
function place(content: string, temporary: string, target: string): void {
  const parent = dirname(target);
  createFolders(parent, OWNER_ONLY);
  writeFileSync(temporary, content, { flag: 'wx', mode: SECRET_MODE, flush: true });
  try {
    linkSync(temporary, target);
  } finally {
    rmSync(temporary);
  }
  sync(parent);
}

/** A file name survives a power cut only after its folder is synced. */
function sync(folder: string): void {
  const opened = openSync(folder, 'r');
  try {
    fsyncSync(opened);
  } finally {
    closeSync(opened);
  }
}
