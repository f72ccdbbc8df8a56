import type { Entry, ListNode, MapNode, ScalarNode, SourceNode } from './node';
import { resolvePlain } from './resolve';

const LONGEST = 65_536;
const DEEPEST = 50;
// Each key is compared with all earlier keys.
const MOST_KEYS = 200;
// Tabs, other line breaks, and characters that are not printable in YAML.
const UNUSUAL = /[^\n -~\xa1-\u2027\u202a-\ud7ff]/;

const TO_CONTENT = /(?: *(?:#.*)?\n)* *(?:#.*$)?/y;
const LINE_END = /(?: +#.*| *)(?:\n|$)/y;
const KEY = /\w[\w./-]{0,200}:(?=[ \n]|$)/y;
const QUOTED = /"[^"\\\n]*"|'[^'\n]*'/y;
const PLAIN = /(?:[\w/.$(~+]|--?\w)(?:[^\n :]|:(?=[^\n ])| +(?=[^\n #:]))*/y;
const PLAIN_IN_FLOW = /[\w/][\w./-]*/y;
const LITERAL = /\|-?\n +(?=[^ \n])/y;
const NONE: readonly Entry[] = [];

// A single shared instance: it never reaches the caller, and a stack trace would cost more than reading the document.
const NOT_SIMPLE = new Error('the document is not simple');

/**
 * A fast path for the syntax that most manifests use: indented objects and lists, single-line scalars and brackets, and
 * literal blocks. It returns the same value as the parser, in a fraction of the time.
 *
 * @returns Undefined for any other input, which includes all invalid input.
 */
export function simpleDocument(text: string): MapNode | undefined {
  if (text.length > LONGEST || UNUSUAL.test(text)) return undefined;
  try {
    return new SimpleReader(text).document();
  } catch (e) {
    if (e !== NOT_SIMPLE) throw e;
    return undefined;
  }
}

function giveUp(): never {
  throw NOT_SIMPLE;
}

class SimpleReader {
  private at = 0;
  /** The indentation of the current line; -1 at the end of the text. */
  private indent = 0;

  public constructor(private readonly text: string) {}

  public document(): MapNode {
    this.toContent();
    const root = this.map(this.indent, 0);
    return this.indent < 0 ? root : giveUp();
  }

  private map(column: number, depth: number): MapNode {
    if (depth > DEEPEST) giveUp();
    const start = this.at;
    const entries: Entry[] = [];
    let value: SourceNode;
    do {
      const keySpan = this.key(entries);
      if (!this.pass(LINE_END)) value = this.restOfLine(column, depth);
      else {
        this.toContent();
        if (this.indent >= column && this.isItem()) value = this.list(this.indent, depth + 1);
        else if (this.indent > column) value = this.map(this.indent, depth + 1);
        else value = scalar(null, false, keySpan.end + 1, keySpan.end + 1);
      }
      entries.push({ key: String(keySpan.value), keySpan, value });
    } while (this.indent === column);
    if (this.indent > column) giveUp();
    return { type: 'map', entries, repeated: NONE, isMerged: false, start, end: value.end };
  }

  private list(column: number, depth: number): ListNode {
    const start = this.at;
    const items: SourceNode[] = [];
    do {
      const dash = this.at++;
      this.passSpaces();
      KEY.lastIndex = this.at;
      items.push(KEY.test(this.text) ? this.map(column + this.at - dash, depth + 1) : this.restOfLine(column, depth));
    } while (this.indent === column && this.isItem());
    if (this.indent > column) giveUp();
    return { type: 'list', items, start, end: items[items.length - 1]!.end };
  }

  private key(earlier: readonly Entry[]): ScalarNode {
    const start = this.at;
    if (earlier.length >= MOST_KEYS || !this.pass(KEY)) giveUp();
    const node = this.plain(start, this.at - 1);
    const key = String(node.value);
    if (earlier.some((entry) => entry.key === key)) giveUp();
    return node.value === null ? giveUp() : node;
  }

  private restOfLine(column: number, depth: number): SourceNode {
    this.passSpaces();
    if (this.text[this.at] === '|') return this.literal(column);
    const node = this.inline(PLAIN, depth);
    if (!this.pass(LINE_END)) giveUp();
    this.toContent();
    return node;
  }

  private inline(plain: RegExp, depth: number): SourceNode {
    const start = this.at;
    if (this.pass(plain)) return this.plain(start, this.at);
    if (this.pass(QUOTED)) return scalar(this.text.slice(start + 1, this.at - 1), false, start, this.at);
    const opening = this.text[this.at++];
    if ((opening !== '{' && opening !== '[') || depth > DEEPEST) giveUp();
    const entries: Entry[] = [];
    const items: SourceNode[] = [];
    this.passSpaces();
    while (this.text[this.at] !== (opening === '{' ? '}' : ']')) {
      if (items.length > 0 && this.text[this.at++] !== ',') giveUp();
      this.passSpaces();
      const keySpan = opening === '{' ? this.key(entries) : undefined;
      this.passSpaces();
      const value = this.inline(PLAIN_IN_FLOW, depth + 1);
      items.push(value);
      if (keySpan !== undefined) entries.push({ key: String(keySpan.value), keySpan, value });
      this.passSpaces();
    }
    const end = ++this.at;
    return opening === '['
      ? { type: 'list', items, start, end }
      : { type: 'map', entries, repeated: NONE, isMerged: false, start, end };
  }

  private literal(column: number): ScalarNode {
    const { text, at: start } = this;
    if (!this.pass(LITERAL)) giveUp();
    let line = text.indexOf('\n', start) + 1;
    const margin = text.slice(line, this.at);
    if (margin.length <= column) giveUp();
    let value = '';
    let breaks = '';
    while (text[line] === '\n' || text.startsWith(margin, line)) {
      const next = text.indexOf('\n', line) + 1 || giveUp();
      if (next - line <= margin.length + 1) breaks += '\n';
      else {
        value += breaks + text.slice(line + margin.length, next);
        breaks = '';
      }
      line = next;
    }
    this.at = line;
    this.passSpaces();
    const end = this.at;
    // A blank line with too few spaces does not end the block.
    if (text[end] === '\n') giveUp();
    this.at = line;
    this.toContent();
    return scalar(text[start + 1] === '-' ? value.slice(0, -1) : value, false, start, end);
  }

  private plain(start: number, end: number): ScalarNode {
    const { value, isInteger } = resolvePlain(this.text.slice(start, end));
    return typeof value === 'number' && !Number.isFinite(value) ? giveUp() : scalar(value, isInteger, start, end);
  }

  private isItem(): boolean {
    return this.text.startsWith('- ', this.at);
  }

  /** From the start of a line, skips empty lines, comments and the indentation. */
  private toContent(): void {
    this.pass(TO_CONTENT);
    const { text, at } = this;
    this.indent = at === text.length ? -1 : at - text.lastIndexOf('\n', at) - 1;
  }

  private passSpaces(): void {
    while (this.text[this.at] === ' ') this.at++;
  }

  private pass(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) return false;
    this.at = pattern.lastIndex;
    return true;
  }
}

function scalar(value: ScalarNode['value'], isInteger: boolean, start: number, end: number): ScalarNode {
  return { type: 'scalar', value, isInteger, start, end };
}
