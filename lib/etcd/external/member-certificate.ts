import { X509Certificate } from 'node:crypto';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { isIpAddress, isSameHost } from '../../core/values/host';
import { ETCD } from '../codes';

/**
 * Validates a member's certificate.
 *
 * @param pem The certificate, PEM.
 * @param reachedAs The names and addresses at which the member is reached.
 * @param property The property that it was given as.
 */
export function validateCertificate(
  pem: string,
  reachedAs: readonly string[],
  property: string,
): readonly Diagnostic[] {
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(pem);
  } catch {
    return [{ type: ETCD.badCertificate, details: { message: 'the value is not a PEM certificate', property } }];
  }
  const usages = certificate.keyUsage as readonly string[] | undefined;
  const unusable = usages === undefined ? undefined : USAGES.find(([oid]) => !usages.includes(oid));
  const problems = missingSans((name) => isNamed(certificate, name), reachedAs, certificate.subjectAltName, property);
  if (unusable === undefined) return problems;
  const message = `the certificate is not valid for ${unusable[1]}`;
  return [
    ...problems,
    { type: ETCD.badCertificate, details: { message, property, allowed: 'a certificate for servers and clients' } },
  ];
}

/** Validates the declared SANs. */
export function validateDeclaredSan(
  sans: readonly string[],
  reachedAs: readonly string[],
  property: string,
): readonly Diagnostic[] {
  return missingSans((name) => sans.some((san) => isSameHost(san, name)), reachedAs, sans.join(', '), property);
}

const USAGES: readonly (readonly [oid: string, what: string])[] = [
  ['1.3.6.1.5.5.7.3.1', 'servers'],
  ['1.3.6.1.5.5.7.3.2', 'clients'],
];

function missingSans(
  isThere: (name: string) => boolean,
  reachedAs: readonly string[],
  given: string | undefined,
  property: string,
): readonly Diagnostic[] {
  const missing = reachedAs.filter((name) => !isThere(name));
  if (missing.length === 0) return [];
  const details = {
    message: `the certificate has no SAN for ${missing.join(', ')}`,
    property,
    given: given === undefined || given === '' ? 'no SAN' : given,
    allowed: `at least ${reachedAs.join(', ')}`,
  };
  return [{ type: ETCD.missingSan, details }];
}

function isNamed(certificate: X509Certificate, name: string): boolean {
  // A common name is not a SAN: Go no longer reads it.
  return isIpAddress(name)
    ? certificate.checkIP(name) !== undefined
    : certificate.checkHost(name, { subject: 'never' }) !== undefined;
}
