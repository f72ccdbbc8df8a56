import { createHmac } from 'node:crypto';

import { CHANGES } from '../../../changes/codes';
import { certificateEntry } from '../../../changes/lock/certificate-digests';
import { digestOf } from '../../../core/digest';
import { KvorumError, raise } from '../../../core/errors/error';
import { digestOfKey } from '../../../core/key-digest';
import { SecretValue } from '../../../core/secrets/secret-value';
import type { ClusterSecrets } from './cluster-secrets';
import { AUTHORITIES, encryptionKeyFile, SERVICE_ACCOUNT } from './files';

/** Digests of the keys without which the data of a cluster cannot be read, by the files that hold them. */
export type KeyDigests = Readonly<Record<string, string>>;

const DIGITS = 12;

/**
 * The digests of a cluster's keys, for its lock: JSON that is only known once the secrets are read.
 *
 * For the CAs and the service account keys, the public keys are hashed. The key that encrypts Secrets has no public
 * part and may have been derived from a password, so its digest is keyed with the service account private key. This
 * prevents password guessing by anyone who can read the lock.
 *
 * @param certificates The certificates of the CAs, by file. Their digests show a renewal.
 */
export function keyDigests(
  { kubernetesCa, etcdCa, serviceAccount, encryptionKey }: ClusterSecrets,
  certificates: ReadonlyMap<string, SecretValue>,
  keyNumber = 1,
): SecretValue {
  const parts = [kubernetesCa.certificate, etcdCa.certificate, serviceAccount.publicKey, encryptionKey];
  return SecretValue.combine(
    [...parts, serviceAccount.privateKey, ...certificates.values()],
    ([ca = '', etcd = '', sa = '', key = '', by = '', ...pems]) =>
      JSON.stringify({
        [AUTHORITIES.kubernetesCa.certificate]: ofCertificate(ca),
        [AUTHORITIES.etcdCa.certificate]: ofCertificate(etcd),
        [SERVICE_ACCOUNT.publicKey]: ofPublicKey(sa),
        [encryptionKeyFile(keyNumber)]: computeHmac(key, by),
        ...Object.fromEntries([...certificates.keys()].map((file, i) => certificateEntry(file, pems[i]!))),
      }),
  );
}

/**
 * Wraps a running cluster's secrets so that a key is rejected if it differs from the cluster's.
 *
 * @param known The digests in the lock; undefined if it has none yet.
 * @param keyNumber The number of the result's `encryptionKey`.
 */
export function requireKnownKeys(
  secrets: ClusterSecrets,
  known: KeyDigests | undefined,
  keyNumber = 1,
): ClusterSecrets {
  const encryptionKey = keyNumber === 1 ? secrets.encryptionKey : secrets._encryptionKey(keyNumber);
  if (known === undefined) return { ...secrets, encryptionKey };
  const { kubernetesCa, etcdCa, serviceAccount } = secrets;
  const held = (
    secret: SecretValue,
    file: string,
    digests: (value: string) => readonly string[],
    way: string,
  ): SecretValue =>
    secret._guarded((value) => {
      const expected = known[file];
      if (expected === undefined) return;
      const given = digests(value);
      if (given.length === 0 || given.includes(expected)) return;
      raise(
        new KvorumError(CHANGES.otherKey, undefined, {
          message: `the secret ${secret.source} is not ${file} of the running cluster`,
          given: `a key with the digest ${given[0]}`,
          allowed: `the key with the digest ${expected}, which the lock has`,
          fix: `${way}. If the cluster was re-created, run \`kvorum accept --forget\` with its name`,
        }),
      );
    });
  const pair = (secret: SecretValue, file: string, digests: (value: string) => readonly string[]): SecretValue =>
    held(secret, file, digests, `restore it and its private key ${FROM} /etc/kubernetes/${file} of a master`);
  const formsOf = (file: string, pem: string): readonly string[] => [
    ...withAnyLineEnds(pem),
    secrets._savedPem(file)._resolve(),
  ];
  const ofServiceAccount = (pem: string): readonly string[] => formsOf(SERVICE_ACCOUNT.publicKey, pem).map(ofPublicKey);
  const ofAuthority = (pem: string): readonly string[] => [ofCertificate(pem)];
  // The digest is keyed with the service account key. If that key is wrong, which is reported separately, even a
  // correct encryption key gets a different digest.
  const ofEncryptionKey = (value: string): readonly string[] =>
    ofServiceAccount(serviceAccount.publicKey._resolve()).includes(known[SERVICE_ACCOUNT.publicKey] ?? '')
      ? formsOf(SERVICE_ACCOUNT.privateKey, serviceAccount.privateKey._resolve()).map((by) => computeHmac(value, by))
      : [];
  const next = keyNumber + 1;
  const rotation = `For a new key, run \`kvorum secrets init --encryption-key ${next}\` and set encryptionKeyNumber: ${next}`;
  return {
    ...secrets,
    kubernetesCa: {
      ...kubernetesCa,
      certificate: pair(kubernetesCa.certificate, AUTHORITIES.kubernetesCa.certificate, ofAuthority),
    },
    etcdCa: { ...etcdCa, certificate: pair(etcdCa.certificate, AUTHORITIES.etcdCa.certificate, ofAuthority) },
    serviceAccount: {
      ...serviceAccount,
      publicKey: pair(serviceAccount.publicKey, SERVICE_ACCOUNT.publicKey, ofServiceAccount),
    },
    encryptionKey: held(
      encryptionKey,
      encryptionKeyFile(keyNumber),
      ofEncryptionKey,
      `restore it ${FROM} the encryption configuration in /etc/kubernetes of a master. ${rotation}`,
    ),
  };
}

const FROM = 'from the secrets that the cluster was created with, or from';

/** A lock may have the digest of a key as another machine had saved it. The normalized form comes first. */
function withAnyLineEnds(pem: string): readonly string[] {
  return [pem, pem.replaceAll('\n', '\r\n')].flatMap((text) => [text, text.slice(0, -1), text.trimEnd()]);
}

function ofPublicKey(pem: string): string {
  return digestOf(pem.trim(), DIGITS);
}

/** Whether a certificate is that of the cluster's CA. Undefined if it is damaged. */
export function isClusterCa(pem: string, keys: KeyDigests): boolean | undefined {
  try {
    return ofCertificate(pem) === keys[AUTHORITIES.kubernetesCa.certificate];
  } catch {
    return undefined;
  }
}

function ofCertificate(pem: string): string {
  return digestOfKey(pem, DIGITS);
}

function computeHmac(key: string, by: string): string {
  return createHmac('sha256', by).update(key.trim()).digest('hex').slice(0, DIGITS);
}
