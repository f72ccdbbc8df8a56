import { X509Certificate } from 'node:crypto';

import { tidyPem } from './saved-text';

const BLOCK = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g;

/**
 * Describes the problem with a string that should contain certificates. Undefined if it is valid.
 *
 * @param pem One or more PEM certificates.
 */
export function certificateProblem(pem: string): string | undefined {
  const blocks = pem.match(BLOCK);
  if (blocks === null) return 'it contains no PEM certificate';
  try {
    blocks.forEach((block) => new X509Certificate(block));
    return undefined;
  } catch {
    return 'it contains a certificate that cannot be parsed';
  }
}

/**
 * Whether the first certificate in a PEM bundle chains to a root in the same bundle. Go trusts any CA that it is given,
 * but haproxy needs the whole chain.
 *
 * @param pem Certificates that pass `certificateProblem`.
 */
export function reachesRoot(pem: string): boolean {
  const all = (pem.match(BLOCK) ?? []).map((block) => new X509Certificate(block));
  const chain = new Set(all.slice(0, 1));
  for (const certificate of chain) {
    const issuers = all.filter(
      ({ subject, publicKey }) => subject === certificate.issuer && certificate.verify(publicKey),
    );
    if (issuers.includes(certificate)) return true;
    for (const issuer of issuers) chain.add(issuer);
  }
  return false;
}

/** Whether a value is a string of certificates that is safe to publish, because it has no private key. */
export function isCertificates(value: unknown): boolean {
  return (
    typeof value === 'string' && !value.includes('PRIVATE KEY') && certificateProblem(tidyPem(value)) === undefined
  );
}

/** Extracts the individual certificates from a string, without the surrounding text. */
export function extractCertificates(pem: string): readonly string[] {
  return (tidyPem(pem).match(BLOCK) ?? []).map((block) => new X509Certificate(block).toString());
}
