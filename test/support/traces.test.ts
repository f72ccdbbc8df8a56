import { gzipSync } from 'node:zlib';

import { shows } from './traces';

const SECRET = 'correct/horse+battery';
const base64 = (text: string | Buffer): string => Buffer.from(text).toString('base64');

test.each([
  ['plain', `a ${SECRET} b`],
  ['percent-escaped', `data:,${encodeURIComponent(`a ${SECRET}`)}`],
  ...['', 'a', 'ab', 'abc'].map((before) => [
    `in base64 behind ${before.length} bytes`,
    base64(`${before}${SECRET} z`),
  ]),
  ['in a compressed file', `{"source": "data:;base64,${base64(gzipSync(`x: ${SECRET}`))}"}`],
  ['in a config within a config', `"data:;base64,${base64(`{"source":"data:,${encodeURIComponent(SECRET)}"}`)}"`],
])('a secret is detected %s', (_, text) => {
  expect(shows(text, SECRET)).toBe(true);
});

test('and is not detected in similar-looking text', () => {
  expect(shows(`correct horse battery ${base64('correct/horse')} data:,correct%2Fhorse`, SECRET)).toBe(false);
});
