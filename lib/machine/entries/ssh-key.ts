import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { ACCESS } from '../codes/access';

// The types that OpenSSH accepts; ssh-dss was removed in 2015.
const TYPES = [
  'ssh-ed25519',
  'ssh-rsa',
  'ecdsa-sha2-nistp256',
  'ecdsa-sha2-nistp384',
  'ecdsa-sha2-nistp521',
  'sk-ssh-ed25519@openssh.com',
  'sk-ecdsa-sha2-nistp256@openssh.com',
];

const SMALLEST_RSA = 2048;

/**
 * Validates a public key: an authorized_keys line without options.
 *
 * @param property The property that holds it.
 * @param line The line.
 */
export function validateSshKey(property: string, line: string): readonly Diagnostic[] {
  const refuse = (message: string): readonly Diagnostic[] => [
    problem(ACCESS.badSshKey, property, message, {
      allowed: `TYPE BASE64 COMMENT on one line, TYPE one of ${TYPES.join(', ')}`,
    }),
  ];
  // The given value is not shown: it may be the private key.
  if (line.includes('PRIVATE KEY')) return refuse('the value is a private key');
  const [type = '', base64 = ''] = line.split(' ');
  // eslint-disable-next-line no-control-regex -- control characters are what is looked for
  if (/[\u0000-\u001f\u007f]/.test(line)) return refuse('the value contains control characters, or more than one line');
  if (!TYPES.includes(type)) return refuse('the value does not start with a known key type');
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(base64)) return refuse('the key is not base64 text');
  const fields = splitKeyFields(Buffer.from(base64, 'base64'));
  if (fields === undefined) return refuse('the key is cut off');
  if (fields[0]?.toString('latin1') !== type) return refuse('the line names a different key type than the key itself');
  const bits = type === 'ssh-rsa' ? bitsOf(fields[2]) : SMALLEST_RSA;
  return bits < SMALLEST_RSA ? refuse(`the RSA key has ${bits} bits, and sshd accepts ${SMALLEST_RSA} and more`) : [];
}

/** Splits a key blob into its length-prefixed fields; undefined if the blob is malformed. */
function splitKeyFields(blob: Buffer): readonly Buffer[] | undefined {
  const fields: Buffer[] = [];
  let at = 0;
  while (at < blob.length) {
    if (at + 4 > blob.length) return undefined;
    const end = at + 4 + blob.readUInt32BE(at);
    if (end > blob.length) return undefined;
    fields.push(blob.subarray(at + 4, end));
    at = end;
  }
  return fields.length > 1 ? fields : undefined;
}

function bitsOf(modulus: Buffer | undefined): number {
  const text = modulus?.toString('hex').replace(/^0+/, '') ?? '';
  return text === '' ? 0 : (text.length - 1) * 4 + parseInt(text[0] ?? '0', 16).toString(2).length;
}
