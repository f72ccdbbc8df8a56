// Finds the values that the import keeps although they may be secrets: random strings, and passwords in comments.
import { pathText } from '../../audit/policy-place';
import type { Fields } from '../../core/schema/fields-at';
import { isInComment } from '../../core/secrets/assigned-value';
import { findRandomWords } from '../../core/secrets/random-words';
import { mapLeaves } from '../../core/secrets/secrets-in-object';
import { secretsInText, secretsInTextAndComments } from '../../core/secrets/secrets-in-text';
import { REFERENCE } from '../../existing/secrets/secret-text';
import type { SourceObject } from '../../existing/source-object';
import type { SourceText } from '../../existing/source-text';
import { LineMap } from '../../yaml/line-map';

const REFERENCES = new RegExp(REFERENCE.source, 'g');

/** The places of such values in an object whose secrets have been replaced. */
export function keptInObject({ identity, kind }: SourceObject, redacted: Fields): readonly string[] {
  const places: string[] = [];
  mapLeaves(redacted, undefined, ({ value, key, path }) => {
    // Names are public, and the values of a SealedSecret are encrypted.
    const isPublic = key === 'name' || kind === 'CustomResourceDefinition' || path[1] === 'encryptedData';
    const lines = typeof value === 'string' && !isPublic ? suspectLines(value.replace(REFERENCES, ''), key) : [];
    if (lines.length === 0) return;
    const within = String(value).trimEnd().includes('\n') ? `, line ${lines.join(', ')}` : '';
    places.push(`${pathText(path)} of ${identity}${within}`);
  });
  return places;
}

/** The places of such values in a file. */
export function keptInFile({ name, text }: SourceText): readonly string[] {
  let rest = '';
  let done = 0;
  for (const { start, end } of secretsInText(text)) {
    rest += text.slice(done, start) + '\n'.repeat(text.slice(start, end).split('\n').length - 1);
    done = end;
  }
  const lines = suspectLines(rest + text.slice(done), '');
  return lines.length === 0 ? [] : [`${name}, line ${lines.join(', ')}`];
}

function suspectLines(text: string, key: string): readonly number[] {
  const inComments = secretsInTextAndComments(text).flatMap(({ start }) => (isInComment(text, start) ? [start] : []));
  const offsets = [...findRandomWords(text, key), ...inComments].sort((a, b) => a - b);
  if (offsets.length === 0) return [];
  const lines = new LineMap(text);
  return [...new Set(offsets.map((offset) => lines.lineOf(offset)))];
}
