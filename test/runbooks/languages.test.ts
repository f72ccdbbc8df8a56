import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from 'typescript';

import { RU } from '../../lib/i18n/ru/runbooks';
import { extractBashMessages } from '../../lib/runbooks/text';

const library = resolve(__dirname, '../../lib');

/** The first arguments of `text()` in every file that takes it from the runbooks. */
function textsOf(file: string): readonly ts.Expression[] {
  const source = readFileSync(file, 'utf8');
  if (!/import \{[^}]*\btext\b[^}]*\} from '[./\w-]*\/text';|^export function text\(english/m.test(source)) return [];
  const found: ts.Expression[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && node.expression.getText() === 'text') found.push(node.arguments[0]!);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, source, ts.ScriptTarget.ES2022, true));
  return found;
}

const files = readdirSync(library, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
const all = files.flatMap((file) => textsOf(join(library, file)));
const bash = readdirSync(library, { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.sh$|runbooks\/cluster\.ts$/.test(file))
  .map((file) => readFileSync(join(library, file), 'utf8'));
const texts = new Set([
  ...all.flatMap((one) => (ts.isStringLiteralLike(one) ? [one.text] : [])),
  ...bash.flatMap((lines) => extractBashMessages(lines).map(({ en }) => en)),
]);

test('every message is a literal, so that its translation can be looked up', () => {
  expect(all.filter((one) => !ts.isStringLiteralLike(one)).map((one) => one.getText())).toEqual([]);
  expect(texts.size).toBeGreaterThan(400);
});

test('bash messages are literals, too: each line of a verdict can be translated', () => {
  const calls = bash.flatMap((lines) => lines.match(/\bfound [a-z][a-z-]+ (?:\d+|"\$\w+") \S+ .*/g) ?? []);
  expect(calls.length).toBeGreaterThan(50);
  expect(calls.filter((call) => extractBashMessages(call).length === 0 && !call.includes("'%s"))).toEqual([]);
});

describe.each(Object.entries({ ru: RU }))('%s', (_, catalogue) => {
  test('every message is translated', () => {
    expect([...texts].filter((one) => catalogue[one] === undefined)).toEqual([]);
  });

  test('no translation is unused', () => {
    expect(Object.keys(catalogue).filter((one) => !texts.has(one))).toEqual([]);
  });

  test('a translation has the same placeholders as its message', () => {
    const valuesOf = (words: string): readonly string[] =>
      [...new Set(words.match(/\{\w+\}/g)), ...(words.match(/%s/g) ?? [])].sort();
    const other = Object.entries(catalogue).filter(([en, words]) => valuesOf(en).join() !== valuesOf(words).join());
    expect(other).toEqual([]);
  });
});
