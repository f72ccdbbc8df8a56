import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { GROUP } from '../existing/samples';
import { freshFolder } from '../support/folders';
import { checkout, run } from './built';

// The limits of `check` and `import`, with the heap of a small CI runner.

const folder = freshFolder();
const MIB = 1024 * 1024;
const HEAD = 'apiVersion: example.com/v1\nkind: Widget\nmetadata: { name: a }\n';

function kvorum(content: string, ...args: readonly string[]) {
  writeFileSync(join(folder(), 'group.yaml'), GROUP);
  writeFileSync(join(folder(), 'large.yaml'), content);
  return run('node', ['--max-old-space-size=512', join(checkout, 'build/cli/main.js'), ...args], folder());
}

const aliases = (bytes: number, count: number) => `${HEAD}a: &a ${'x'.repeat(bytes)}\nb: [${'*a,'.repeat(count)}]\n`;

it.each([
  ['a YAML list', () => `${HEAD}spec:\n${'- 1\n'.repeat(7_000_000)}`],
  ['a JSON list', () => `{"apiVersion":"v1","kind":"Widget","spec":[${'1,'.repeat(15_000_000)}1]}`],
  ['small documents', () => `${HEAD}spec: [${'a,'.repeat(90)}a]\n---\n`.repeat(100_000)],
  ['aliases of a long string', () => aliases(200_000, 3000)],
  ['aliases of aliases', () => `${aliases(200_000, 10).replace('b: ', 'b: &b ')}c: [${'*b,'.repeat(10)}]\n`],
])('rejects too much of %s with a code', (_, content) => {
  const { status, stderr } = kvorum(content(), 'check');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/^large\.yaml:\d+:\d+: error KV9011/)]);
  expect(stderr.length).toBeLessThan(2000);
});

it.each([
  [90, 0],
  [91, 1],
])('allows 90 levels of nesting: %d', (levels, code) => {
  expect(kvorum(`${HEAD}a: ${'['.repeat(levels)}${']'.repeat(levels)}\n`, 'check').status).toBe(code);
});

it('imports the other files, and names such a file', () => {
  const { status, stdout } = kvorum(aliases(200_000, 3000), 'import', '.');
  expect([status, stdout]).toEqual([0, expect.stringContaining('because of errors (1): large.yaml:1')]);
});

it.each([
  ['values', () => `${HEAD}spec:\n${'- { a: 1 }\n'.repeat(660_000)}`],
  ['aliases', () => aliases(200_000, 80)],
])('checks a file just below the limit for %s', (_, content) => {
  expect(kvorum(content(), 'check')).toMatchObject({ status: 0, stderr: expect.stringContaining('0 errors') });
});

it.each([
  ['values', () => `${HEAD}spec:\n${'- { a: 1 }\n'.repeat(300_000)}`],
  ['text', () => `${HEAD}spec: я${'x'.repeat(30 * MIB)}\n`],
  ['aliases', () => aliases(200_000, 40)],
])('counts the %s of all files together', (_, content) => {
  for (const part of [1, 2, 3, 4, 5, 6, 7]) writeFileSync(join(folder(), `large${part}.yaml`), content());
  const { status, stderr } = kvorum(content(), 'check', '--verbose');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/^large2\.yaml:1:1: error KV9011/m)]);
  expect(stderr).not.toMatch(/^large1?\.yaml:1:1: error/m);
});

it('lists a file of another tool that is too long', () => {
  const { status, stderr } = kvorum(`[${'1,'.repeat(17 * MIB)}1]`, 'check');
  expect([status, stderr]).toEqual([0, expect.stringContaining('large files of other tools: large.yaml')]);
});

it('rejects a manifest that is too long, and says what helps', () => {
  const { status, stderr } = kvorum(`${HEAD}a: ${'x'.repeat(33 * MIB)}`, 'check');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/KV9001: large.yaml is longer than 32 MiB[^]*--exclude/)]);
});
