import { createPrivateKey } from 'node:crypto';

import { normalizePem, tidyPem, withoutByteOrderMark } from '../../core/values/saved-text';

const PEM = /^-----BEGIN ([A-Z0-9 ]*PRIVATE KEY)-----\r?\n([\s\S]+?)\r?\n-----END \1-----\s*$/;
const BASE64 = /^[A-Za-z0-9+/]+={0,2}$/;
const OPENSSH_MAGIC = 'openssh-key-v1\0';

/** The placeholder that Deckhouse 1.77 shows for a key that the user may not read. */
const OMITTED = '<omitted>';

/**
 * Validates a private key: PEM, of a supported key type, and without a passphrase, which could not be entered. Returns
 * the required format, or undefined if the key is valid.
 */
export function privateKeyProblem(value: string): string | undefined {
  if (value.trim() === OMITTED) return 'the private key itself: users without permission see <omitted> instead';
  const [, label, body = ''] = PEM.exec(value.trimStart()) ?? [];
  if (label === undefined) {
    return BASE64.test(value.replace(/\s+/g, ''))
      ? 'PEM text, not encoded in base64'
      : 'a private key in PEM form (-----BEGIN ... PRIVATE KEY-----)';
  }
  return label === 'OPENSSH PRIVATE KEY' ? openSshProblem(body) : pemProblem(value);
}

/** Like `privateKeyProblem`, for a key that is encoded in base64, exactly once. */
export function encodedPrivateKeyProblem(value: string): string | undefined {
  if (value.trim() === OMITTED) return privateKeyProblem(value);
  if (value.includes('-----BEGIN')) return 'the PEM text encoded in base64 (this is the PEM text itself)';
  const decoded = decodeBase64(value);
  if (decoded === undefined) return 'a private key in PEM form, encoded in base64';
  if (!decoded.includes('-----BEGIN') && decodeBase64(decoded)?.includes('-----BEGIN') === true) {
    return 'a private key in PEM form, encoded in base64 once (this one is encoded twice)';
  }
  const problem = privateKeyProblem(decoded);
  return problem === undefined ? undefined : `${problem}, encoded in base64`;
}

/** Normalizes a private key so that ssh can load it: ssh rejects its own format with Windows line endings, or without the last one. */
export function tidyPrivateKey(value: string): string {
  return tidyPem(value).includes('OPENSSH PRIVATE KEY') ? normalizePem(value) : tidyPem(value);
}

/** Like `tidyPrivateKey`, for a key that is encoded in base64. */
export function tidyEncodedPrivateKey(value: string): string {
  const encoded = withoutByteOrderMark(value);
  const key = decodeBase64(encoded) ?? '';
  const tidy = tidyPrivateKey(key);
  return tidy === key ? encoded : Buffer.from(tidy).toString('base64');
}

/** The decoded text, or undefined when the value is not base64. Line breaks are allowed, because encoders insert them. */
export function decodeBase64(value: string): string | undefined {
  const compact = value.replace(/[\r\n]+/g, '');
  if (!BASE64.test(compact) || compact.length % 4 !== 0) return undefined;
  return Buffer.from(compact, 'base64').toString('utf8');
}

function pemProblem(value: string): string | undefined {
  try {
    createPrivateKey({ key: value, format: 'pem' });
    return undefined;
  } catch {
    const encrypted = value.includes('ENCRYPTED');
    return encrypted
      ? 'a private key without a passphrase (this one is encrypted)'
      : 'a private key in PEM form that can be parsed';
  }
}

/** Validates a key in OpenSSH's own format, which node:crypto cannot read. The cipher name comes first. */
function openSshProblem(body: string): string | undefined {
  const broken = 'an OpenSSH private key that can be parsed';
  const compact = body.replace(/\s+/g, '');
  if (!BASE64.test(compact)) return broken;
  const bytes = Buffer.from(compact, 'base64');
  if (bytes.subarray(0, OPENSSH_MAGIC.length).toString('latin1') !== OPENSSH_MAGIC) return broken;
  const fields = new Fields(bytes.subarray(OPENSSH_MAGIC.length));
  const cipher = fields.text();
  const derivation = fields.text();
  fields.text();
  const keys = fields.number();
  const publicKey = fields.text();
  const secretPart = fields.text();
  if (cipher === undefined || derivation === undefined || !publicKey || !secretPart || keys !== 1) return broken;
  return cipher === 'none' && derivation === 'none'
    ? undefined
    : 'a private key without a passphrase (this one is encrypted)';
}

/** Reads the length-prefixed fields of SSH's wire format. */
class Fields {
  private at = 0;

  public constructor(private readonly bytes: Buffer) {}

  public number(): number | undefined {
    if (this.at + 4 > this.bytes.length) return undefined;
    this.at += 4;
    return this.bytes.readUInt32BE(this.at - 4);
  }

  public text(): string | undefined {
    const length = this.number();
    if (length === undefined || this.at + length > this.bytes.length) return undefined;
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at).toString('latin1');
  }
}
