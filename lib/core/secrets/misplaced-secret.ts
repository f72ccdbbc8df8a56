// A variable holds a key in one project, and its path in another. So a "path" or a "name" that leads nowhere may be the secret itself.
import { existsSync } from 'node:fs';

import { looksRandom } from './random-words';
import { replaceSpans, secretsInText } from './secrets-in-text';

/** What messages and placeholders have in place of such a value. */
export const HIDDEN = '[possible-secret]';

/** A private key, 32 bytes in base64, and a password hash. */
const SECRET_FORM = /PRIVATE KEY-----|^[A-Za-z\d+/]{43}=$|^\$\w{1,2}\$\S{20}/;
/** The name of an Event may have this form too. */
const BOOTSTRAP_TOKEN = /^(?=.*\d)[a-z\d]{6}\.[a-z\d]{16}$/;
const SYMBOL = /[!#$%&*+=?@^]/;
const SECRET_VARIABLE = /(?:pass(?:word|wd|phrase)?|_pwd?|token|secret|key|hash|license|credentials)(?:_\d+)?$/i;
/** A leading folder, or an extension. Base64 may begin with a slash, too. Bash reads this pattern as well. */
export const PATH_FORM = /^([~.]|[.][.]|[/][A-Z]?[a-z._-]+|[a-z._-]{3,})[/]|[.][a-z][a-z0-9]{0,5}$/;
/** A UUID, or a name that ends with a commit. */
const GENERATED_NAME = /^(?:[\da-f-]{24}[\da-f]{12}|[a-z][a-z-]*-[\da-f]+)$/;
const DESCRIPTIVE_NAME = /^(?=.*[_/-])[\w./-]*(?:key|secret|token|password|config)s?$/i;
const SHORTEST_PASSWORD = 6;
const LONGEST_SCANNED = 65_536;

/** Whether a string is a key or a token by its form alone, or is a document that contains one. */
export function hasSecretForm(given: string): boolean {
  const text = given.slice(0, LONGEST_SCANNED).trim();
  if (SECRET_FORM.test(text)) return true;
  return secretsInText(text).some(({ start }) => start === 0 || isDocument(text));
}

/** Whether a string must not be quoted wherever it was given: it has a secret's form, or a variable such as `DB_PASSWORD` holds it. */
export function isKnownSecret(text: string): boolean {
  if (hasSecretForm(text) || BOOTSTRAP_TOKEN.test(text.trim())) return true;
  return !looksLikePath(text) && variablesWith(text).some((name) => SECRET_VARIABLE.test(name));
}

/** A value as a message may quote it: with `HIDDEN` for each secret in it, such as the password of a URL. */
export function hideSecretsIn(text: string): string {
  return replaceSpans(text, secretsInText(text.slice(0, LONGEST_SCANNED)), HIDDEN);
}

/** A path as a message may quote it: `HIDDEN` if it does not exist, and may be a secret. */
export function showPath(path: string): string {
  return mayBeSecret(path) && !existsSync(path) ? HIDDEN : path;
}

/**
 * The name of an environment variable as a message may quote it: `HIDDEN` if it is not set, and may be a secret.
 *
 * @param variable The whole name, if `name` is a prefix.
 */
export function showVariable(name: string, variable = name): string {
  if (Object.hasOwn(process.env, variable)) return name;
  if (!isKnownSecret(name) && /^[A-Z][A-Z\d]{0,15}(?:_[A-Z\d]{1,15})*$/.test(name)) return name;
  return mayBeSecret(name) || variablesWith(name).length > 0 ? HIDDEN : name;
}

/** How the path or the variable of a secret is written. */
export interface SourceLabel {
  readonly inErrors: string;
  readonly inPlaceholder: string;
}

/**
 * Locks have digests of placeholders, which must be the same on a machine without the secrets. So a mere suspicion
 * does not change a placeholder.
 *
 * @param shown The result of `showPath` or `showVariable`.
 * @param extend Makes a path from a folder, or a name from a prefix.
 */
export function labelOf(given: string, shown: string, extend = (text: string): string => text): SourceLabel {
  const isCertain = shown === HIDDEN && (isKnownSecret(given) || isDocument(given));
  return { inErrors: extend(shown), inPlaceholder: extend(isCertain ? HIDDEN : given) };
}

function looksLikePath(text: string): boolean {
  return PATH_FORM.test(text) && (text.includes('/') || !SYMBOL.test(text));
}

function mayBeSecret(text: string): boolean {
  if (isKnownSecret(text) || isDocument(text)) return true;
  if (looksLikePath(text) || GENERATED_NAME.test(text) || DESCRIPTIVE_NAME.test(text)) return false;
  const isMixed = [/[a-z]/, /[A-Z]/, /\d/, SYMBOL].filter((kind) => kind.test(text)).length >= 3;
  return looksRandom(text) || (isMixed && text.length >= 8);
}

function isDocument(text: string): boolean {
  return /\n|^\{\s*"/.test(text);
}

function variablesWith(text: string): readonly string[] {
  const value = text.trim();
  if (value.length < SHORTEST_PASSWORD) return [];
  return Object.keys(process.env).filter((name) => process.env[name]?.trim() === value);
}
