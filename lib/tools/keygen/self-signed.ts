import { createHash, createPublicKey, randomBytes, sign } from 'node:crypto';
import type { KeyObject } from 'node:crypto';

// The more convenient @peculiar/x509 would add a polyfill that changes `Reflect` for the whole process.
import type * as Schema from '@peculiar/asn1-schema';
import type * as X509 from '@peculiar/asn1-x509';

const ECDSA_WITH = { 'SHA-256': '1.2.840.10045.4.3.2', 'SHA-384': '1.2.840.10045.4.3.3' } as const;
const RSA_WITH_SHA_256 = '1.2.840.113549.1.1.11';
const COMMON_NAME = '2.5.4.3';
const NULL = new Uint8Array([5, 0]);
const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/**
 * Creates a self-signed CA certificate in PEM format.
 *
 * @param days How long it is valid. It is backdated by an hour, because a host's clock may be behind.
 */
export function createSelfSignedAuthority(commonName: string, key: KeyObject, days: number): string {
  // Only this command needs them.
  /* eslint-disable @typescript-eslint/no-require-imports */
  const { AsnConvert, OctetString } = require('@peculiar/asn1-schema') as typeof Schema;
  const x509 = require('@peculiar/asn1-x509') as typeof X509;
  /* eslint-enable @typescript-eslint/no-require-imports */
  const name = new x509.Name([
    new x509.RelativeDistinguishedName([
      new x509.AttributeTypeAndValue({
        type: COMMON_NAME,
        value: new x509.AttributeValue({ utf8String: commonName }),
      }),
    ]),
  ]);
  const subjectPublicKeyInfo = AsnConvert.parse(
    createPublicKey(key).export({ type: 'spki', format: 'der' }),
    x509.SubjectPublicKeyInfo,
  );
  const extension = (extnID: string, critical: boolean, value: unknown): X509.Extension =>
    new x509.Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) });
  const { keyCertSign, digitalSignature, keyEncipherment } = x509.KeyUsageFlags;
  // RFC 7093, method 1.
  const keyId = createHash('sha256').update(new Uint8Array(subjectPublicKeyInfo.subjectPublicKey)).digest();
  const { algorithm, hash } = signatureOf(key, x509);
  const now = Date.now();
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    serialNumber: positiveInteger(randomBytes(16)),
    signature: algorithm,
    issuer: name,
    validity: new x509.Validity({ notBefore: new Date(now - HOUR), notAfter: new Date(now + days * DAY) }),
    subject: name,
    subjectPublicKeyInfo,
    extensions: new x509.Extensions([
      extension(x509.id_ce_basicConstraints, true, new x509.BasicConstraints({ cA: true })),
      extension(x509.id_ce_keyUsage, true, new x509.KeyUsage(keyCertSign | digitalSignature | keyEncipherment)),
      extension(x509.id_ce_subjectKeyIdentifier, false, new x509.SubjectKeyIdentifier(keyId.subarray(0, 20))),
    ]),
  });
  const signatureValue = sign(hash, new Uint8Array(AsnConvert.serialize(tbsCertificate)), key);
  const certificate = new x509.Certificate({
    tbsCertificate,
    signatureAlgorithm: algorithm,
    signatureValue: new Uint8Array(signatureValue).buffer,
  });
  return toPem(Buffer.from(AsnConvert.serialize(certificate)));
}

function signatureOf(
  { asymmetricKeyType, asymmetricKeyDetails }: KeyObject,
  { AlgorithmIdentifier }: typeof X509,
): { readonly algorithm: X509.AlgorithmIdentifier; readonly hash: string } {
  if (asymmetricKeyType === 'rsa') {
    return {
      algorithm: new AlgorithmIdentifier({ algorithm: RSA_WITH_SHA_256, parameters: NULL.buffer }),
      hash: 'SHA-256',
    };
  }
  const hash = asymmetricKeyDetails?.namedCurve === 'secp384r1' ? 'SHA-384' : 'SHA-256';
  return { algorithm: new AlgorithmIdentifier({ algorithm: ECDSA_WITH[hash] }), hash };
}

/** A non-negative number without leading zeros, which X.509 forbids. */
function positiveInteger(bytes: Buffer): ArrayBuffer {
  bytes[0] = (bytes[0]! & 0x7f) | 0x40;
  return new Uint8Array(bytes).buffer;
}

function toPem(der: Buffer): string {
  const lines = der.toString('base64').match(/.{1,64}/g) ?? [];
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n');
}
