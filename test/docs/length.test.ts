import { textOf } from './guides';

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
