import { X509Certificate } from 'node:crypto';

import { digestOf } from './digest';

/**
 * The first hex digits of the digest of a certificate's public key. A CA keeps it when it is renewed.
 *
 * @throws Error if it is not a certificate in PEM form.
 */
export function digestOfKey(certificate: string, digits: number): string {
  return digestOf(new X509Certificate(certificate).publicKey.export({ type: 'spki', format: 'pem' }), digits);
}
