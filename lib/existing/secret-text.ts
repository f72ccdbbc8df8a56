import { SECRET_NAMES, SECRET_VARIABLES } from '../core/secrets/secret-names';
import { SecretValue } from '../core/secrets/secret-value';
import type { Span } from '../yaml/node';

const REFERENCE = /<secret:env:([A-Za-z_]\w{0,200})>/;

const ASSIGNED_VALUE = /["']?[ \t]{0,9}[=:][ \t]{0,9}["']?(?!true|false|__)([^\s"'$<{/|>[][^\s"']{3,16384})/;

// The first group of each pattern is the secret. Values that begin with $, {, < or / are variables, references or
// paths.
const IN_TEXT = [
  /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^]{0,16384}?-----END [A-Z ]{0,20}PRIVATE KEY-----)/dg,
  /:\/\/[^\s/:@]{0,200}:([^\s/@$<{][^\s/@]{0,500})@/dg,
  new RegExp(`(?:${SECRET_VARIABLES})${ASSIGNED_VALUE.source}`, 'dgi'),
  /\b(?:auth_pass|insecure-password|stats[ \t]{1,40}auth|user[ \t]{1,40}\S{1,99}[ \t]{1,40}password)[ \t]{1,40}(?!<secret:)("[^"\n]{1,999}"|\S{1,999})/dg,
  /\bAuthorization\W{1,4}(?:Bearer|Basic)\\? ([\w+/=.-]{8,16384})/dgi,
];
/** Matches every string that contains a secret, or a reference to one. */
export const SECRET_HINT = new RegExp(`${SECRET_NAMES}|@|pass|token|secret|key|auth`, 'i');

/** The parts of a script or a configuration that look like secrets, in order and without overlaps. */
export function secretsInText(text: string): readonly Span[] {
  if (!SECRET_HINT.test(text)) return [];
  const found = IN_TEXT.flatMap((pattern) => [...text.matchAll(pattern)].map(({ indices }) => indices![1]!));
  const spans: Span[] = [];
  for (const [start, end] of found.sort((a, b) => a[0] - b[0])) {
    const last = start < (spans.at(-1)?.end ?? 0) ? spans.pop()! : { start, end };
    spans.push({ start: last.start, end: Math.max(last.end, end) });
  }
  return spans;
}

/** The reference that stands for an environment variable in a file. */
export function referenceTo(variable: string): string {
  return SecretValue.fromEnv(variable).placeholder;
}

/** The environment variables that a string refers to. */
export function variablesIn(text: string): readonly string[] {
  return text.includes('<secret:') ? text.split(REFERENCE).filter((_, i) => i % 2 === 1) : [];
}

/** Converts a string with references to a secret with their values filled in. Other strings are unchanged. */
export function withReferences(text: string): string | SecretValue {
  const secrets = variablesIn(text).map((name) => SecretValue.fromEnv(name));
  if (secrets.length === 0) return text;
  if (secrets[0]!.placeholder === text) return secrets[0]!;
  const parts = text.split(REFERENCE);
  return SecretValue.combine(secrets, (values) =>
    parts.map((part, i) => (i % 2 === 0 ? part : values[(i - 1) / 2])).join(''),
  );
}

/** A name for an environment variable, made of words such as a kind, a name and a field. */
export function variableName(...words: readonly string[]): string {
  const parts = words
    .join(' ')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/([A-Z])([A-Z][a-z])/g, '$1 $2')
    .toUpperCase()
    .split(/[^A-Z\d]/);
  return parts
    .filter((part) => part !== '')
    .join('_')
    .replace(/^(?![A-Z])/, 'SECRET_')
    .slice(0, 120);
}
