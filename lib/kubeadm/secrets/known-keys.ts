import { createHmac, X509Certificate } from 'node:crypto';

import { digestOf } from '../../core/digest';
import { SecretValue } from '../../core/secret-value';
import type { ClusterSecrets } from './cluster-secrets';
import { AUTHORITIES, encryptionKeyFile, SERVICE_ACCOUNT } from './files';

/** Digests of the keys without which the data of a cluster cannot be read, by the files that hold them. */
export type KeyDigests = Readonly<Record<string, string>>;

const DIGITS = 12;

/**
 * The digests of the keys of a cluster, for its lock: JSON, which is only known once the secrets are read.
 *
 * Of the CAs and the keys of service accounts it has the public halves. The key that encrypts Secrets has none, and a person may have made
 * it from a password: its digest is keyed with the private key of the service accounts, so that nobody who reads the lock can try passwords.
 */
export function keyDigests(
  { kubernetesCa, etcdCa, serviceAccount, encryptionKey }: ClusterSecrets,
  keyNumber = 1,
): SecretValue {
  const parts = [kubernetesCa.certificate, etcdCa.certificate, serviceAccount.publicKey, encryptionKey];
  return SecretValue.combine(
    [...parts, serviceAccount.privateKey],
    ([ca = '', etcd = '', sa = '', key = '', by = '']) =>
      JSON.stringify({
        [AUTHORITIES.kubernetesCa.certificate]: ofCertificate(ca),
        [AUTHORITIES.etcdCa.certificate]: ofCertificate(etcd),
        [SERVICE_ACCOUNT.publicKey]: digestOf(sa.trim(), DIGITS),
        [encryptionKeyFile(keyNumber)]: keyed(key, by),
      }),
  );
}

/**
 * The secrets of a cluster that runs: a key is refused when it is another one than the cluster has.
 *
 * @param known The digests in the lock; undefined for one of an earlier release.
 * @param keyNumber Which key `encryptionKey` of the result is.
 */
export function heldAgainst(secrets: ClusterSecrets, known: KeyDigests | undefined, keyNumber = 1): ClusterSecrets {
  const encryptionKey = keyNumber === 1 ? secrets.encryptionKey : secrets._encryptionKey(keyNumber);
  if (known === undefined) return { ...secrets, encryptionKey };
  const { kubernetesCa, etcdCa, serviceAccount } = secrets;
  const held = (secret: SecretValue, file: string, digest: (value: string) => string): SecretValue =>
    secret.checked((value) => {
      const expected = known[file];
      return expected === undefined || digest(value) === expected
        ? undefined
        : `${file} of the running cluster, ${WAY}`;
    });
  const by = serviceAccount.privateKey;
  return {
    ...secrets,
    kubernetesCa: {
      ...kubernetesCa,
      certificate: held(kubernetesCa.certificate, AUTHORITIES.kubernetesCa.certificate, ofCertificate),
    },
    etcdCa: { ...etcdCa, certificate: held(etcdCa.certificate, AUTHORITIES.etcdCa.certificate, ofCertificate) },
    serviceAccount: {
      ...serviceAccount,
      publicKey: held(serviceAccount.publicKey, SERVICE_ACCOUNT.publicKey, (value) => digestOf(value.trim(), DIGITS)),
    },
    encryptionKey: held(encryptionKey, encryptionKeyFile(keyNumber), (value) => keyed(value, by._resolve())),
  };
}

const WAY =
  'which the lock knows by its digest: take it from where the cluster was made, or from /etc/kubernetes of a master. ' +
  'If the cluster was re-created, run `kvorum accept --forget`';

/** A certificate may be renewed with the same key. */
function ofCertificate(pem: string): string {
  const key = new X509Certificate(pem).publicKey.export({ type: 'spki', format: 'pem' }) as string;
  return digestOf(key, DIGITS);
}

function keyed(key: string, by: string): string {
  return createHmac('sha256', by).update(key.trim()).digest('hex').slice(0, DIGITS);
}
