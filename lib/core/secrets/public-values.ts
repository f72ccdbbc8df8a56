// Values that are not secrets, although they are where a secret would be.
import { isUtf8 } from 'node:buffer';

// What a shell, envsubst, Flux, Helm, Jinja, Grafana or Kubernetes replaces. A default, as in ${A:-b}, may be a secret.
// A second $ makes Flux and Kubernetes leave the variable to a shell.
const PLACEHOLDERS = [
  /\$\$?(?:__[a-z]{1,9})?\{(?:[a-z]{1,9}:)?[\w./[\]@-]{1,200}(?::?[-=]|:?\?[^{}]{0,200})?\}/g,
  /\$\$?\([A-Za-z_]\w{0,200}\)/g,
  /\{\{[^{}]{1,500}\}\}/g,
  /(?<![\w$])\$(?:\$?[A-Z_][A-Z\d_]{0,99}|[a-z_]{1,99}|\d)(?![\w$])/g,
  /^(?:<[A-Za-z][A-Za-z _-]{0,99}>|__[A-Z_]{1,99}__|%s)$/g,
];
const IN_STORE = /^(?:op:\/\/|vault:|ref\+[a-z\d]{1,20}:\/\/|<path:|arn:aws:(?:secretsmanager|ssm):|ENC\[)[^\n]*$/;
const SWITCH = /^(?:true|false|yes|no|on|off|null|none|nil|enabled|disabled|required|optional|\d{1,3})$/i;
// A random string may begin with a slash, too.
const PATH =
  /^(?:~|\.\.?|\$\{?[A-Z_]{1,40}\}?|\/(?:etc|var|run|opt|usr|home|root|tmp|mnt|srv|dev|proc|app|data|config|certs?|secrets?|vault))\/[\w./${}-]*$/;
const FILE_NAME = /^[\w./-]{1,200}\.(?:pem|key|crt|json|ya?ml|txt|conf)$/;

/** Matches certificates and other public PEM blocks, and public SSH keys. */
export const PUBLIC_KEYS =
  /-----BEGIN (?:CERTIFICATE|CERTIFICATE REQUEST|X509 CRL|(?:RSA )?PUBLIC KEY|PGP PUBLIC KEY BLOCK)-----[^-]*-----END [A-Z\d ]{1,30}-----|\b(?:ssh-(?:rsa|ed25519)|ecdsa-sha2-nistp\d{3}) AAAA[\w+/=]*/g;

/** Whether a whole value only stands for a secret: it is made of placeholders, or refers to a secret store. */
export function isStandIn(value: string): boolean {
  const text = value.trim();
  if (IN_STORE.test(text)) return true;
  const rest = PLACEHOLDERS.reduce((left, pattern) => left.replace(pattern, ''), text);
  return rest !== text && /^[\s:/@._-]*$/.test(rest);
}

/** Whether a value is public wherever it is: blank, a stand-in, certificates, or a registry login without credentials. */
export function isPublicValue(value: string): boolean {
  const isPublic = (text: string): boolean =>
    text.replace(PUBLIC_KEYS, '').trim() === '' || isStandIn(text) || isEmptyLogin(text);
  const decoded = decodeBase64Text(value);
  return isPublic(value) || (decoded !== undefined && isPublic(decoded));
}

/** Whether a value is a switch or a path. That outweighs the name of a field, but not a schema. */
export function isSetting(value: string): boolean {
  return SWITCH.test(value) || PATH.test(value) || FILE_NAME.test(value);
}

/** The text that a string encodes. Undefined if it is not base64, or encodes other bytes. */
export function decodeBase64Text(value: string): string | undefined {
  if (value.length < 4 || /[^A-Za-z\d+/=\s]/.test(value)) return undefined;
  const bytes = Buffer.from(value, 'base64');
  if (bytes.length === 0 || !isUtf8(bytes)) return undefined;
  const text = bytes.toString();
  return /[^\P{Cc}\t\r\n]/u.test(text) ? undefined : text;
}

/** Whether a string is a Docker config without credentials, like that of Deckhouse's Community Edition. */
function isEmptyLogin(text: string): boolean {
  if (!text.includes('"auths"')) return false;
  const isEmpty = (value: unknown): boolean =>
    // `Og==` is an empty user name, a colon and an empty password.
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.values(value).every(isEmpty)
      : value === '' || value === 'Og==';
  try {
    return isEmpty(JSON.parse(text));
  } catch {
    return false;
  }
}
