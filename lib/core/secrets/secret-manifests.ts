import type { TextSpan } from './assigned-value';
import { assignedValue, lineBefore } from './assigned-value';
import { isPublicValue } from './public-values';

/** The values of a map, and the offset up to which it was read. */
interface Data {
  readonly values: readonly TextSpan[];
  readonly last: number;
}

/** The data of the Secrets whose manifests are in a string, such as a script that applies them. */
export function secretManifestData(text: string): readonly TextSpan[] {
  if (!/\bkind["']?: ?["']?Secret\b/.test(text)) return [];
  const spans: TextSpan[] = [];
  let offset = 0;
  for (const document of text.split(/(?<=\n---)/)) {
    const isSecret = /\bkind["']?: ?["']?Secret\b/.test(document);
    let done = 0;
    for (const match of isSecret ? document.matchAll(/\b(?:data|stringData)["']?: ?(?:\{[^{}]*|\r?\n)/g) : []) {
      if (match.index < done) continue;
      const { values, last } = match[0].includes('{') ? flowData(match) : blockData(document, match);
      for (const { start, end } of values) {
        if (!isPublicValue(document.slice(start, end))) spans.push({ start: offset + start, end: offset + end });
      }
      done = last;
    }
    offset += document.length;
  }
  return spans;
}

/** Everything between the braces counts as one value. */
function flowData(match: RegExpExecArray): Data {
  const start = match.index + match[0].indexOf('{') + 1;
  // `{a: ${B}}` is a template.
  if (match[0].endsWith('$')) return { values: [], last: start };
  let end = match.index + match[0].length;
  // A brace in a quoted value does not close the map.
  for (let at = start; at < end; at = Math.max(at + 1, endOfQuoted(match.input, at))) {
    if (endOfQuoted(match.input, at) <= end) continue;
    const brace = match.input.indexOf('}', endOfQuoted(match.input, at));
    end = brace < 0 ? match.input.length : brace;
  }
  return { values: [{ start, end }], last: end };
}

function endOfQuoted(text: string, at: number): number {
  if (text[at] !== '"') return at;
  let end = at + 1;
  while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
  return end + 1;
}

function blockData(text: string, match: RegExpExecArray): Data {
  const indent = lineBefore(text, match.index).length;
  const values: TextSpan[] = [];
  let at = match.index + match[0].length;
  while (at < text.length) {
    const head = text.slice(at, at + 400);
    const [entry, spaces = '', key = ''] = /^( *)(["']?[\w.-]+)["']?: +/.exec(head) ?? [];
    if (entry === undefined ? !/^[ \r]*[#\n]/.test(head) : spaces.length <= indent) break;
    const value = entry && assignedValue(text, at + spaces.length + key.length, at + entry.length);
    if (value) values.push(value);
    at = text.indexOf('\n', value ? value.end : at) + 1 || text.length;
  }
  return { values, last: at };
}
