// The strings that `Manifests` treats as secrets unless a program sets `strictSecrets`. This rule is frozen. It decides
// which file an object is written to, what the lock records, and whether a plain `App` can write it, so any change would
// move the objects of an unchanged program, and a tool that prunes would delete them.
import type { Leaf } from '../../core/secrets/secrets-in-object';
import { isSecretNameAnnotation, PROXY_FIELDS } from '../../core/secrets/secrets-in-object';
import type { SourceObject } from '../source-object';

const NAMES = 'password|passwd|(?<!cluster-)token|key-data';
const KEY = new RegExp(
  `(?:${NAMES}|passphrase|bindpw|client_?secret|userkey|dockercfg|serviceaccountjson|` +
    '(?:private|secret|api|license|certificate|secret_?access)_?key)$',
  'i',
);
const VARIABLES = `${NAMES}|secret[_-]?(?:access[_-]?)?key|client[_-]?secret|api[_-]?key|\\bauth`;
const ASSIGNED = /["']?[ \t]{0,9}[=:][ \t]{0,9}["']?(?!true|false|__)[^\s"'$<{/|>[][^\s"']{3}/;
const IN_TEXT = [
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^]{0,16384}?-----END [A-Z ]{0,20}PRIVATE KEY-----/,
  /:\/\/[^\s/:@]{0,200}:[^\s/@$<{][^\s/@]{0,500}@/,
  new RegExp(`(?:${VARIABLES})${ASSIGNED.source}`, 'i'),
  /\b(?:auth_pass|insecure-password|stats[ \t]{1,40}auth|user[ \t]{1,40}\S{1,99}[ \t]{1,40}password)[ \t]{1,40}(?!<secret:)\S/,
  /\bAuthorization\W{1,4}(?:Bearer|Basic)\\? [\w+/=.-]{8}/i,
];
const WITHOUT_SECRETS = ['CustomResourceDefinition', 'SealedSecret', 'ExternalSecret', 'ClusterExternalSecret'];

/** Whether `Manifests` passes on the strings of an object as they are by default, references included. */
export function isExemptByDefault({ kind }: SourceObject): boolean {
  return WITHOUT_SECRETS.includes(kind);
}

/** Whether `Manifests` makes a secret of a value by default. */
export function isSecretByDefault({ kind, name }: SourceObject, leaf: Leaf): boolean {
  const { value, path, key: given, shape } = leaf;
  // A secret in the metadata is an error, so this moves no object of a working program.
  if (path[0] === 'metadata' && isSecretNameAnnotation(leaf)) return false;
  // After a flag in a list, the key is that of the list.
  const key = typeof path.at(-1) === 'number' && given.startsWith('--') ? '' : given;
  const isData =
    kind === 'Secret' &&
    (path[0] === 'data' || path[0] === 'stringData') &&
    !(name === 'audit-policy' && key === 'audit-policy.yaml');
  if (typeof value === 'number' && shape?.type !== 'secret' && !isData) return false;
  const text = String(value);
  const isNamed = KEY.test(key) || (key === 'secret' && ['EncryptionConfiguration', 'OAuth2Client'].includes(kind));
  const isWhole =
    shape?.type === 'secret'
      ? !PROXY_FIELDS.includes(key)
      : isData ||
        (shape === undefined && isNamed && text !== 'true' && text !== 'false') ||
        (path[1] === 'annotations' && /"kind": ?"(?:Secret|SSHCredentials)"/.test(text));
  return (isWhole && text !== '') || IN_TEXT.some((pattern) => pattern.test(text));
}
