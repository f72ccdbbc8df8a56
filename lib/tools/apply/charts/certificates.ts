import { X509Certificate } from 'node:crypto';

/** Whether both values are certificates in PEM, and the first one has signed the second, or is the same CA. */
export function signs(issuer: unknown, subject: unknown): boolean {
  const ca = parseCertificate(issuer);
  return ca !== undefined && parseCertificate(subject)?.verify(ca.publicKey) === true;
}

function parseCertificate(value: unknown): X509Certificate | undefined {
  if (typeof value !== 'string' || !value.includes('BEGIN CERTIFICATE')) return undefined;
  try {
    return new X509Certificate(value);
  } catch {
    return undefined;
  }
}
