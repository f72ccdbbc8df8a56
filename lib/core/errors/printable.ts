/**
 * Characters that are invisible or change the text direction, for use in a regular expression character class. They
 * make text look different from what it contains, which could mislead the reviewer of a manifest.
 */
export const INVISIBLE = '\\u200b\\u200e\\u200f\\u202a-\\u202e\\u2060-\\u2069';

// Also matches terminal control characters, except line breaks, which messages need.
const UNPRINTABLE = new RegExp(
  `[\\0-\\u0009\\u000b-\\u001f\\u007f-\\u009f\\u2028\\u2029\\ufeff\\ufffe\\uffff${INVISIBLE}]|\\p{Cs}`,
  'gu',
);

/** Escapes a character as in JSON. */
export function escapeChar(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Makes a string safe to print: terminal control characters and invisible characters are escaped as in JSON. */
export function toPrintable(text: string): string {
  return text.replace(UNPRINTABLE, escapeChar);
}
