import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { checkout, run } from '../package/built';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

it.each([
  ['lib/a.sh', 'a\nb\n', 'unspecified'],
  ['test/released/releases.ts', 'a\nb\n', 'unspecified'],
  ['test/released/0123abc/locks/own/a/app-1.lock.json', 'a\r\nb\n', 'set'],
  ['test/data/butane/a.bu', 'a\r\nb\n', 'unspecified'],
  ['examples/a/golden/a.yml', 'a\r\nb\n', 'unspecified'],
])('with core.autocrlf=true, mixed line endings in %s are checked out as %j', (path, text, generated) => {
  copyFileSync(join(checkout, '.gitattributes'), join(folder(), '.gitattributes'));
  writeFileSync(join(folder(), 'mixed'), 'a\r\nb\n');
  const git = (...args: string[]): string =>
    run('git', ['-c', 'core.autocrlf=true', '-c', 'core.safecrlf=false', ...args], folder()).stdout;
  git('init');
  const blob = git('hash-object', '-w', `--path=${path}`, 'mixed').trim();
  expect(git('cat-file', '--filters', `--path=${path}`, blob)).toBe(text);
  expect(git('check-attr', 'linguist-generated', path)).toBe(`${path}: linguist-generated: ${generated}\n`);
});
