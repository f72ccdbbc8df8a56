import { join } from 'node:path';

import { loadAll } from 'js-yaml';

import type { SecretValue } from '../../../lib';
import { existingFile } from '../../../lib/existing';
import { codesOf } from '../../support/errors';
import { freshFolder } from '../../support/folders';
import { HAPROXY, put, withPassword } from '../samples';

const folder = freshFolder();
const REFERENCE = '<secret:env:WORD>';
afterEach(() => delete process.env.WORD);

function filled(name: string, text: string, value: string): string {
  process.env.WORD = value;
  const content = existingFile(join(put(folder(), { [name]: text }), name)) as SecretValue;
  // The lock has a digest of the placeholder.
  expect(content.placeholder).toBe(text);
  return content._resolve();
}

it.each(['made up #4', '123456', '*abc', 'true', '{"a": "b"}', 'a\n  b\n', `"'\\$&`, 'a\u0085b'])(
  'YAML keeps %j as a string',
  (value) => {
    const text = `# first\na: ${REFERENCE} # why\nb: ['x ${REFERENCE}', &c "${REFERENCE}", *c]\n---\nd: |\n  x\n  ${REFERENCE}\n\ne: 1\n`;
    expect(loadAll(filled('a.yaml', text, value))).toEqual([
      { a: value, b: [`x ${value}`, value, value] },
      { d: `x\n${value}\n`, e: 1 },
    ]);
    expect(JSON.parse(filled('a.json', `{"a": "${REFERENCE}"}`, value))).toEqual({ a: value });
  },
);

it.each([
  ['%', 'a:word', 'a:word'],
  ['%', "'a:red horse'", "'a:red horse'"],
  ['%', 'a:made up #4', "'a:made up #4'"],
  ['%', "a:it's", "'a:it'\\''s'"],
  ['"a:%"', 'b c', '"a:b c"'],
  ['"a:%"', 'b"c', `"a:"'b"c'""`],
  // The variable has the start of a quoted word.
  ["% horse'", "'a:red", "'a:red horse'"],
])('haproxy gets %s with %j as %s', (word, value, expected) => {
  const line = (last: string): string => `${HAPROXY}  stats auth ${last}\n`;
  expect(filled('haproxy.cfg', line(word.replace('%', REFERENCE)), value)).toBe(line(expected));
});

it.each([
  ['*abc', '*abc'],
  ['"a b"', '"a b"'],
  ['made up #4', '"made up #4"'],
  ['!abc', '"!abc"'],
])('keepalived gets %j as %s', (value, expected) => {
  expect(filled('keepalived.conf', withPassword(REFERENCE), value)).toBe(withPassword(expected));
});

it('rejects a value that keepalived cannot read', () => {
  expect(codesOf(() => filled('keepalived.conf', withPassword(REFERENCE), 'a\nb'))).toEqual(['KV1103']);
});

it('fills other files in as they are', () => {
  expect(filled('a.sh', `A="${REFERENCE}"\n`, 'a \\" b')).toBe('A="a \\" b"\n');
});
