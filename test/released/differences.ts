import { loadAll } from 'js-yaml';

import type { Written } from './written';
import { withoutInstallerCode } from './written';

/**
 * What differs between two outcomes, a line each: the part, and the place in it. A program that was refused may be written now;
 * when it is refused, the codes are the same.
 */
export function differencesOf(before: Written, now: Written): readonly string[] {
  const wasRefused = before.has('error');
  if (wasRefused && !now.has('error')) return [];
  const names = wasRefused ? ['error'] : [...new Set([...before.keys(), ...now.keys()])];
  return names.flatMap((name) => {
    const [old, text] = [before.get(name), now.get(name)];
    if (old === undefined) return [`${name}: new${/^(error|stdout)$/.test(name) ? ` ${text}`.trimEnd() : ''}`];
    if (text === undefined) return [`${name}: gone`];
    if (old === text) return [];
    if (name.endsWith('report.json')) return goneFields(name, old, text);
    const found = /\.(ya?ml|json|bu|ign)( \d+)?$/.test(name)
      ? objectDifferences(old, text)
      : scriptDifferences(name, old, text);
    return found.map((difference) => `${name}: ${difference}`);
  });
}

/** An installer's first line always differs, because it stands for its code. So every item that it gains or loses is reported. */
function scriptDifferences(name: string, old: string, text: string): readonly string[] {
  const [before, now] = [withoutInstallerCode(name, old), withoutInstallerCode(name, text)];
  if (before === old) return lineDifferences(before, now);
  const [[oldCode = '', ...had], [code = '', ...has]] = [installerItems(before), installerItems(now)];
  return [
    ...lineDifferences(oldCode, code),
    ...had.filter((item) => !has.includes(item)).map((item) => `${short(item)} is gone`),
    ...has.filter((item) => !had.includes(item)).map((item) => `${short(item)} is new`),
  ];
}

/** Its first line, each word of its lists, and each command with its lines. */
function installerItems(text: string): readonly string[] {
  return text
    .split(/(?<=^own text \w+)\n|\n(?= {2}(?:put_|if is_selected |\[ )|\w+=\(|\}\n(?!'))/)
    .flatMap((statement) => {
      const [, list, words] = /^(\w+)=\((.*)\)\n*$/.exec(statement) ?? [];
      return words?.split(' ').map((word) => `${list}: ${word}`) ?? statement.trim();
    });
}

/** A report may get more fields. */
function goneFields(name: string, old: string, text: string): readonly string[] {
  const now = new Set(text.split('\n'));
  const gone = old.split('\n').filter((field) => !now.has(field));
  return gone.map((field) => `${name}: ${field} is gone`);
}

/** Every changed line. If lines were added or removed, only the first difference, because the rest is shifted. */
function lineDifferences(old: string, text: string): readonly string[] {
  const before = old.split('\n');
  const now = text.split('\n');
  const changed = [...(before.length > now.length ? before : now).keys()].filter((i) => before[i] !== now[i]);
  const reported = before.length === now.length ? changed : changed.slice(0, 1);
  return reported.map((i) => `line ${i + 1} ${short(before[i])} -> ${short(now[i])}`);
}

function objectDifferences(old: string, text: string): readonly string[] {
  const found = valueDifferences(loadAll(old), loadAll(text), '');
  return found.length > 0 ? found : lineDifferences(old, text);
}

function valueDifferences(given: unknown, nowGiven: unknown, at: string): readonly string[] {
  const [old, now] = [contentOf(given), contentOf(nowGiven)];
  if (typeof old === 'string' && typeof now === 'string' && old !== now && old.includes('\n')) {
    return lineDifferences(old, now).map((difference) => `${at} ${difference}`);
  }
  if (typeof old !== 'object' || typeof now !== 'object' || old === null || now === null) {
    return Object.is(old, now) ? [] : [`${at} ${short(old)} -> ${short(now)}`];
  }
  const [before, after] = [fieldsOf(old), fieldsOf(now)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const path = at === '' ? key : `${at}.${key}`;
    if (!after.has(key)) return [`${path} is gone`];
    if (!before.has(key)) return [`${path} is new`];
    return valueDifferences(before.get(key), after.get(key), path);
  });
}

/** The text of a file that an Ignition config holds; every other value as it is. */
function contentOf(value: unknown): unknown {
  const [, content] = /^data:;base64,(.*)$/.exec(typeof value === 'string' ? value : '') ?? [];
  return content === undefined ? value : Buffer.from(content, 'base64').toString();
}

/** The fields of an object, or the items of a list, by what they are called: then one more is one difference. */
function fieldsOf(value: object): ReadonlyMap<string, unknown> {
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  const names = value.map(nameOf);
  const areNames = names.every((name) => name !== undefined) && new Set(names).size === names.length;
  return new Map(value.map((item: unknown, i) => [areNames ? names[i]! : String(i), item]));
}

function nameOf(item: unknown): string | undefined {
  const { kind, name, metadata, path } = (item ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof name === 'string') return name;
  if (typeof path === 'string') return path;
  if (typeof kind !== 'string') return undefined;
  const { name: own } = (metadata ?? {}) as { readonly name?: string };
  return own === undefined ? kind : `${kind}/${own}`;
}

function short(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > 80 ? `${text.slice(0, 80)}...` : text;
}
