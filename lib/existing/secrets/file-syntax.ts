// Writes the values of references into a file so that the program that reads the file gets exactly these values.
import { escapeChar } from '../../core/errors/printable';
import { readDocuments } from '../../yaml/kubernetes/documents';
import { stringsIn } from '../../yaml/kubernetes/node';
import type { FillIn } from './secret-text';
import { fillIn, REFERENCE } from './secret-text';

const REFERENCES = new RegExp(REFERENCE.source, 'g');

/** Rewrites each YAML or JSON string with a reference in double quotes, where every character has an escape. */
export const fillInYaml: FillIn = (text, values) => {
  let result = '';
  let done = 0;
  for (const document of readDocuments(text)) {
    for (const { start, end, value } of stringsIn(document.root).sort((a, b) => a.start - b.start)) {
      const [from, to] = [document.start + start, document.start + end];
      const source = text.slice(from, to).trimEnd();
      // An alias gets the value of its anchor.
      if (from < done || !REFERENCE.test(source)) continue;
      const properties = /^(?:[&!]\S{0,200}\s{1,200}){0,2}/.exec(source)![0];
      const quoted = JSON.stringify(fillIn(String(value), values)).replace(
        /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
        escapeChar,
      );
      // The references in between are in keys or comments, or in a document that is not valid.
      result += fillIn(text.slice(done, from), values) + properties + quoted;
      done = from + source.length;
    }
  }
  return result + fillIn(text.slice(done), values);
};

// A value that is already one word of haproxy, as `kvorum import` found it in the file: `admin:"a b"`, `a\ b`.
const HAPROXY_WORD = /^(?:[^\s"'\\#]|\\.)*(?:"(?:[^"\\\r\n]|\\.)*"|'[^'\r\n]*')?$/;
// In double quotes, haproxy expands variables.
const IN_QUOTES: Readonly<Record<string, RegExp>> = { '"': /^(?:[^"$\\\r\n]|\\.)*$/, "'": /^[^'\r\n]*$/ };
const HAPROXY_ESCAPES: Readonly<Record<string, string>> = { "'": "\\'", '\n': '\\n', '\r': '\\r' };

/** Quotes each value that haproxy would not read as one word. */
export const fillInHaproxy: FillIn = (text, values) =>
  fillInLines(text, values, (value, quote) => {
    if ((IN_QUOTES[quote] ?? HAPROXY_WORD).test(value)) return value;
    // haproxy joins the quoted parts of a word.
    const quoted = `'${value.replace(/['\r\n]/g, (char) => `'${HAPROXY_ESCAPES[char]}'`)}'`;
    return quote + quoted + quote;
  });

/** Quotes each value that keepalived would not read as one word. It has no escapes, so some values cannot be written. */
export const fillInKeepalived: FillIn = (text, values) => {
  let isWritable = true;
  const filled = fillInLines(text, values, (value, quote) => {
    if (quote === '' && /^(?:[^\s"#!]\S*|"[^"\r\n]+")$/.test(value)) return value;
    isWritable &&= !/["\r\n]/.test(value);
    return quote === '' ? `"${value}"` : value;
  });
  return isWritable ? filled : { expected: 'one word, or one line without double quotes' };
};

/** @param write Returns the text for a value, given the quote that is open at its place, or an empty string. */
function fillInLines(
  text: string,
  values: ReadonlyMap<string, string>,
  write: (value: string, quote: string) => string,
): string {
  const fillLine = (line: string): string => {
    // The value has the other quote of the pair.
    if (openQuote(line, '') !== '') return fillIn(line, values);
    let quote = '';
    let done = 0;
    return line.replace(REFERENCES, (_reference, name: string, index: number) => {
      quote = openQuote(line.slice(done, index), quote);
      done = index;
      return write(values.get(name)!, quote);
    });
  };
  return text.replace(/[^\n]+/g, (line) => (REFERENCE.test(line) ? fillLine(line) : line));
}

/** The quote that is open at the end of a part of a line, or an empty string. */
function openQuote(text: string, atStart: string): string {
  let quote = atStart;
  for (let at = 0; at < text.length; at++) {
    const char = text[at]!;
    if (char === '#' && quote === '') break;
    if (char === '\\' && quote !== "'") at++;
    else if (char === quote) quote = '';
    else if (quote === '' && (char === '"' || char === "'")) quote = char;
  }
  return quote;
}
