import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { textOf } from './guides';

/** Generated pages, translations, and the pages for contributors. */
const OTHERS = /^(fields\/|errors|commands|api\/.*\.api|ru\/|contributing\/|architecture)/;

/** As `wc -w` counts them, code included, without generated tables. */
const wordsOf = (page: string): number =>
  textOf(page)
    .replace(/^<!-- generated: [^]*?^<!-- end -->$/gm, '')
    .match(/\S+/g)!.length;

it('the README has at most 750 words', () => {
  expect(wordsOf('../README.md')).toBeLessThanOrEqual(750);
});

it('the architecture page has at most 3,000 words', () => {
  expect(wordsOf('architecture.md')).toBeLessThanOrEqual(3_000);
});

it('the manual has fewer than 27,000 handwritten words', () => {
  const pages = readdirSync(join(__dirname, '../../docs'), { recursive: true, encoding: 'utf8' }).filter(
    (path) => path.endsWith('.md') && !OTHERS.test(path),
  );
  expect(pages).toEqual(expect.arrayContaining(['concepts.md', 'constructs/kubeadm.md']));
  expect(pages.reduce((sum, page) => sum + wordsOf(page), 0)).toBeLessThan(27_000);
});
