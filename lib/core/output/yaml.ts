import type * as Cdk8s from 'cdk8s';

import { escapeChar, INVISIBLE } from '../errors/printable';
import { isPlain } from '../schema/type-guards';
import { isNumberOnlyInGo, toPlainYaml } from './plain-yaml';

// Characters that YAML must escape, those that YAML 1.1 reads as the end of a line, and invisible ones.
const UNPRINTABLE = new RegExp(`[\\u007f-\\u009f\\u2028\\u2029\\ufeff\\ufffe\\uffff${INVISIBLE}]`);
// Go parsers read this as a number, but the YAML library writes it as a plain string.
const OCTAL = /(?:^|[ ])[-+]?0o[0-7_]+(?::[ ]|:?$)/m;

/**
 * Serializes a document as YAML in the cdk8s style, preserving the key order.
 *
 * Strings that a YAML 1.1 parser would read as a number or a boolean ('24', '1.30', 'yes') are quoted, and lines are
 * never folded. A document with invisible characters, or with characters that YAML cannot hold, is written as JSON,
 * which escapes them and is valid YAML. A repeated object is written out again, because not every parser supports
 * references.
 *
 * @param document Plain data.
 */
export function serializeDocument(document: unknown): string {
  const text = toPlainYaml(document) ?? serializeWithLibrary(document);
  return text === undefined || (text.includes('0o') && OCTAL.test(text)) ? escapedJson(document) : text;
}

/** Serializes documents as one file. kubectl 1.32 reads a file that begins with `{` as JSON, and fails at the separator. */
export function serializeStream(documents: readonly unknown[]): string {
  const text = documents.map(serializeDocument).join('---\n');
  return documents.length > 1 && text.startsWith('{\n') ? `---\n${text}` : text;
}

/**
 * Like `serializeDocument`, for a value as `JSON.stringify` sees it: without undefined values, and with dates as strings.
 *
 * @param document Plain data.
 */
export function toYaml(document: Readonly<Record<string, unknown>>): string {
  return serializeDocument(JSON.parse(JSON.stringify(document)));
}

/**
 * Serializes a document with the YAML library of cdk8s.
 *
 * @returns Undefined if it would write something that YAML cannot hold, or that Kubernetes would misread, such as the
 * key `<<`.
 */
function serializeWithLibrary(document: unknown): string | undefined {
  let isMisread = false;
  const unshared = (value: unknown, above: readonly unknown[]): unknown => {
    // A circular value is left to the library, which supports references.
    if (above.includes(value)) return value;
    if (Array.isArray(value)) return Array.from(value, (item) => unshared(item, [...above, value]));
    if (typeof value === 'string') isMisread ||= isNumberOnlyInGo(value) || isMisreadBlock(value);
    if (!isPlain(value)) return value;
    isMisread ||= Object.keys(value).some((key) => key === '<<' || isNumberOnlyInGo(key));
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, unshared(item, [...above, value])]));
  };
  const copy = unshared(document, []);
  if (isMisread) return undefined;
  // Most documents do without it, and `kvorum audit` should not wait for cdk8s to load.
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  const { Yaml } = require('cdk8s') as typeof Cdk8s;
  const text = Yaml.stringify(copy);
  return UNPRINTABLE.test(text) ? undefined : text;
}

/**
 * Whether the YAML library would corrupt a multi-line string. The library omits the indentation indicator of a block
 * that begins with a tab or has only whitespace. In quotes, it double-escapes a line that is a single space.
 */
function isMisreadBlock(value: string): boolean {
  if (!value.includes('\n')) return false;
  return /^\n*\t/.test(value) || (!/[^ \t\n]/.test(value) && value.includes(' ')) || value.includes('\n \n');
}

function escapedJson(document: unknown): string {
  return `${JSON.stringify(document, undefined, 2).replace(new RegExp(UNPRINTABLE, 'g'), escapeChar)}\n`;
}
