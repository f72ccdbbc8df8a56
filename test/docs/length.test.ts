import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { textOf } from './guides';

/** As `wc -w` counts them, code included, without generated tables. */
const wordsOf = (page: string): number =>
  textOf(page)
    .replace(/^<!-- generated: [^]*?^<!-- end -->$/gm, '')
    .match(/\S+/g)!.length;

it('the README has at most 900 words', () => {
  expect(wordsOf('../README.md')).toBeLessThanOrEqual(900);
});

it('the architecture page has at most 3,000 words', () => {
  expect(wordsOf('architecture.md')).toBeLessThanOrEqual(3_000);
});

const GENERATED = /^(?:api|fields)\/|^(?:commands|errors)\.md$/;

const pages = readdirSync(join(__dirname, '../../docs'), { recursive: true, encoding: 'utf8' })
  .filter((page) => page.endsWith('.md') && !page.startsWith('ru/'))
  .filter((page) => !GENERATED.test(page) && page !== 'architecture.md')
  .sort();

describe('a page answers one question, in about 900 words', () => {
  it('which applies to all hand-written English pages', () => {
    expect(pages).toEqual(expect.arrayContaining(['concepts.md', 'how-to/apply.md', 'constructs/README.md']));
  });

  it.each(pages)('%s has at most 1,000 words: if not, split it', (page) => {
    expect(wordsOf(page)).toBeLessThanOrEqual(1_000);
  });
});
