import type { KeyObject } from 'node:crypto';
import { createPrivateKey, createPublicKey, X509Certificate } from 'node:crypto';

import { certificateProblem, extractCertificates, reachesRoot } from '../../../core/values/certificate';

// Each function returns the required format if a value does not have it, but never the value itself.

const TOKEN = /^[a-z0-9]{6}\.[a-z0-9]{16}$/;
const KEY_TYPES = ['ec', 'rsa'];
const KEY_BYTES = 32;

/** A CA certificate, optionally followed by its parent certificates. */
export function authorityForm(pem: string): string | undefined {
  const certificate = parseCertificate(pem);
  if (certificate === undefined || certificateProblem(pem) !== undefined) return 'a certificate in PEM form';
  // Every worker gets this file, so it must not contain the key.
  if (pem.includes('PRIVATE KEY')) return 'a certificate without its private key, which has a separate file';
  return certificate.ca ? undefined : 'the certificate of a CA (basicConstraints CA:TRUE)';
}

/** A CA with which haproxy can verify API servers. */
export function chainForm(pem: string): string | undefined {
  return certificateProblem(pem) !== undefined || reachesRoot(pem)
    ? undefined
    : 'the intermediate CA, followed by all certificates up to its root: without them haproxy trusts no API server';
}

/** A CA all of whose certificates are trusted for clients. */
export function withoutChainForm(pem: string): string | undefined {
  return extractCertificates(pem).length <= 1
    ? undefined
    : "a single certificate: with a chain, every CA below its root could issue a client. Remove the others, or set clientCa: 'chain'";
}

/** The private key of a certificate. */
export function keyOfCertificateForm(key: string, certificate: string): string | undefined {
  const privateKey = privateKeyOf(key);
  const owner = parseCertificate(certificate);
  if (privateKey === undefined) return PRIVATE_KEY;
  return owner?.checkPrivateKey(privateKey) === true ? undefined : 'the private key of the certificate next to it';
}

/** The private key that matches a public key. */
export function keyOfPublicKeyForm(key: string, publicKey: string): string | undefined {
  const privateKey = privateKeyOf(key);
  const owner = publicKeyOf(publicKey);
  if (privateKey === undefined) return PRIVATE_KEY;
  return owner?.equals(createPublicKey(privateKey)) === true
    ? undefined
    : 'the private key of the public key next to it';
}

/** A public key. */
export function publicKeyForm(pem: string): string | undefined {
  return publicKeyOf(pem) === undefined ? 'a public key in PEM form, RSA or ECDSA' : undefined;
}

/** A bootstrap token. */
export function tokenForm(token: string): string | undefined {
  return TOKEN.test(token)
    ? undefined
    : 'a bootstrap token: 6 and 16 lower-case letters and digits, with a dot between';
}

/** A secretbox or AES-256 key. */
export function encryptionKeyForm(key: string): string | undefined {
  const bytes = Buffer.from(key, 'base64');
  return bytes.length === KEY_BYTES && bytes.toString('base64') === key
    ? undefined
    : `${KEY_BYTES} random bytes in base64, as \`head -c ${KEY_BYTES} /dev/urandom | base64\` prints them`;
}

const PRIVATE_KEY = 'a private key in PEM form without a passphrase, RSA or ECDSA';

/** Parses the first certificate in a PEM string. */
export function parseCertificate(pem: string): X509Certificate | undefined {
  return tryParse(() => new X509Certificate(pem));
}

function privateKeyOf(pem: string): KeyObject | undefined {
  return keyIfSupported(tryParse(() => createPrivateKey({ key: pem, format: 'pem' })));
}

function publicKeyOf(pem: string): KeyObject | undefined {
  // Node would also accept a private key and derive its public key.
  return pem.includes('PRIVATE')
    ? undefined
    : keyIfSupported(tryParse(() => createPublicKey({ key: pem, format: 'pem' })));
}

function keyIfSupported(key: KeyObject | undefined): KeyObject | undefined {
  return KEY_TYPES.includes(key?.asymmetricKeyType ?? '') ? key : undefined;
}

function tryParse<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
