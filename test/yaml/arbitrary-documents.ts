import * as fc from 'fast-check';

import { runs } from '../support/seed';

const joined = (pieces: readonly string[], maxLength: number) =>
  fc.array(fc.constantFrom(...pieces), { maxLength }).map((list) => list.join(''));

/** Any well-formed string, with extra weight on white space, YAML's indicators, and what Go might read as a number or a date. */
const strings = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 12 }),
  fc.string({ unit: 'binary-ascii', maxLength: 12 }),
  joined([' ', '\t', '\n', '\n', '\r', 'a', '#', '---', '...', '\u0085', '\u00a0', '\u2028', '\ufeff'], 7),
  joined([...' \t\na:-?,[]{}#&*!|>\'"%@`\\=<~', '<<', 'null', 'y', 'No', 'ON'], 5),
  joined([...'00178_.+-:eEfp', '0x', '0X', '0o', '0O', '0b', '0B', '0b-', '.inf', '.NaN', 'Inf'], 5),
  joined(['2024-01-02', '2024-1-2', 'T', 't', ' ', '3:4:5', '03:04:05', '.6', ',6', 'Z', '+03:00', '-3'], 5),
  // Long, but below YAML's limit of 1,024 characters for a key in JSON's syntax. Kubernetes allows no such keys.
  fc
    .tuple(joined([' ', '\t', '\n', 'a', '"'], 3), fc.nat(900), joined([' ', '\t', '\n', 'a'], 3))
    .map(([start, length, end]) => start + 'word '.repeat(180).slice(0, length) + end),
);

/** Manifests with one arbitrary string each, in a place that the writer treats in its own way. The same for the same seed. */
export async function arbitraryDocuments(count: number): Promise<readonly object[]> {
  const places = fc.constantFrom<(text: string) => object>(
    (text) => ({ kind: text, last: 1 }),
    (text) => ({ data: { key: text } }),
    (text) => ({ args: [text, [text], { key: text }] }),
    (text) => ({ [text]: 'top' }),
    (text) => ({ items: [{ [text]: { [text]: [text] } }] }),
    // The control character makes the fast writer pass the whole document to the library of cdk8s.
    (text) => ({ bell: '\u0007', data: { [text]: text }, args: [text] }),
  );
  return (await fc.sample(fc.tuple(places, strings), runs(count))).map(([place, text]) => place(text));
}
