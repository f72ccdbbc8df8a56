import { decodeBase64Text, isPublicValue, PUBLIC_KEYS } from './public-values';

const WORD = /[\w+/-]{16}[\w+/-]*/g;
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
// Matches the name in front of a value that is random by nature.
const NAMES_DIGEST =
  /(?:sha\d{0,3}(?:sum)?|md5|checksum[\w/.-]{0,60}|digest|hash|commit|revision|fingerprint|image|tag|(?:\b|[_u])id)\W{0,5}$/i;

/** Whether a word looks generated: it changes between digits, lower case and upper case more often than names do. */
export function looksRandom(word: string): boolean {
  const sample = word.slice(0, 400);
  const pieces = sample.split(/[^A-Za-z\d]/);
  const changesOften = (text: string): boolean =>
    (text.match(/[a-z](?=[A-Z\d])|[A-Z](?=\d)|\d(?=[A-Za-z])/g)?.length ?? 0) >=
    text.length * (/[A-Z]/.test(text) ? 0.27 : 0.15);
  return (
    pieces.some((piece) => piece.length >= 16 && changesOften(piece)) ||
    (sample.length >= 16 && /[A-Z]/.test(sample) && pieces.some(({ length }) => length >= 10) && changesOften(sample))
  );
}

/**
 * The offsets of the words in a string that look random, other than digests, identifiers, certificates and public keys.
 *
 * @param key The name of the field that holds the text.
 */
export function findRandomWords(text: string, key = ''): readonly number[] {
  const blank = (found: string): string => ' '.repeat(found.length);
  const rest = text.replace(PUBLIC_KEYS, blank).replace(UUID, blank);
  const offsets: number[] = [];
  for (const { 0: word, index } of rest.matchAll(WORD)) {
    const name = index === 0 ? key : rest.slice(Math.max(0, index - 80), index);
    if (NAMES_DIGEST.test(name) || /[a-z]I[Dd]s?$/.test(name) || /^sha\d{3}-/.test(word)) continue;
    if (isPublicValue(word)) continue;
    const decoded = decodeBase64Text(word);
    if (decoded?.includes('\n') === true ? findRandomWords(decoded).length > 0 : looksRandom(word)) offsets.push(index);
  }
  return offsets;
}
