import { AuditFinding, SourceFile } from '../audit/finding';
import type { Diagnostic } from '../core/errors/diagnostic';
import type { FindingDetails } from '../core/errors/error';
import { mergeSpans, secretsInText, secretsInTextAndComments } from '../core/secrets/secrets-in-text';
import { decodeLoosely, decodeText } from '../yaml/bytes';
import { LineMap } from '../yaml/line-map';
import type { Span } from '../yaml/node';
import { EXISTING } from './codes';
import type { InputFile } from './input-files';

// Messages quote only the start of a value.
const LONGEST_QUOTE = 2000;
const WORD = /[\p{L}\d]{3,}/gu;
const WORD_START = 6;
const COMMENT = /["']?[ \t]{1,200}#[^\r\n]*/y;
const ASTERISK = 0x2a;
const SPACES = new Set([0x09, 0x0a, 0x0d, 0x20, 0x85, 0x2028, 0x2029]);

/** A position in a file. */
export interface FilePlace {
  readonly file: SourceText;
  readonly span: Span;
}

/** The text of a file. It tracks where its secrets are, and shows problems without them. */
export class SourceText {
  public readonly name: string;
  public readonly text: string;
  private readonly hidden: Span[] = [];
  private shown: SourceFile | undefined;
  private maskedText: string | undefined;
  private wordStarts: ReadonlySet<string> | undefined;
  private lines: LineMap | undefined;

  /** @param outer The value of a Secret or ConfigMap that holds the file. */
  public constructor(
    public readonly input: InputFile,
    public readonly outer?: FilePlace,
  ) {
    this.name = input.name;
    this.text = typeof input.content === 'string' ? decodeText(input.content) : decodeLoosely(input.content);
  }

  /** Keeps a part of the text out of every message. */
  public hide(span: Span): void {
    this.hidden.push(span);
    this.shown = this.maskedText = undefined;
  }

  /** The line of an offset, from 1. */
  public lineOf(offset: number): number {
    return this.lineMap.lineOf(offset);
  }

  /** `file:line` in the input file, even for a file inside a Secret or a ConfigMap. */
  public placeOf({ start }: Span): string {
    return this.outer?.file.placeOf(this.outer.span) ?? `${this.name}:${this.lineOf(start)}`;
  }

  /** The word at a line and a column, both from 1. */
  public wordAt(line: number, column: number): Span {
    const start = Math.min(this.lineMap.startOf(line) + column - 1, this.text.length);
    return { start, end: start + (/^[^\s,\]}]+/.exec(this.text.slice(start))?.[0].length ?? 1) };
  }

  /** Adds the position and source line to a problem. A problem in an embedded file is shown in the outer file. */
  public finding({ type, details }: Diagnostic, span: Span): AuditFinding {
    // It quotes no value, and a word of a secret may also be one of its words.
    if (type === EXISTING.plainSecret) return this.placed({ type, details }, span);
    return this.placed({ type, details: this.withoutSecrets(details, span) }, span);
  }

  private placed({ type, details }: Diagnostic, span: Span): AuditFinding {
    if (this.outer === undefined) {
      this.shown ??= new SourceFile(this.name, {
        text: this.masked(),
        root: undefined,
        problem: undefined,
        rest: undefined,
      });
      return new AuditFinding({ type, details, span, path: [] }, this.shown);
    }
    const { file, span: value } = this.outer;
    const line = this.lineOf(span.start);
    const column = this.lineMap.columnOf(span.start);
    if (file.text[value.start] !== '|') {
      const message = `${details.message}, at line ${line}, column ${column} of ${this.name}`;
      // What is wrong with a value from a Secret is told without the value.
      const { given, ...others } = details;
      const shown = given === undefined || file.isHidden(value) ? others : details;
      return file.placed({ type, details: { ...shown, message } }, value);
    }
    const outerLine = file.lineOf(value.start) + line;
    return file.placed(
      { type, details },
      file.wordAt(outerLine, column + file.indentOf(outerLine) - this.indentOf(line)),
    );
  }

  private get lineMap(): LineMap {
    return (this.lines ??= new LineMap(this.text));
  }

  private indentOf(line: number): number {
    return /^ */.exec(this.text.slice(this.lineMap.startOf(line)))![0].length;
  }

  private isHidden({ start }: Span): boolean {
    return this.masked()[start] !== this.text[start];
  }

  /** Removes from a problem what it quotes of the secrets at its place. */
  private withoutSecrets(details: FindingDetails, { start, end }: Span): FindingDetails {
    const last = Math.min(end, start + LONGEST_QUOTE);
    const source = this.text.slice(start, last);
    const words = [...this.masked().slice(start, last).matchAll(/\*+/g)]
      .flatMap(({ 0: { length }, index }) => source.slice(index, index + length).match(WORD) ?? [])
      .slice(0, 100);
    const clean = (text: string): string => {
      // A message may also quote another line.
      const quoted = secretsInText(text).flatMap((span) => text.slice(span.start, span.end).match(WORD) ?? []);
      const all = [...words, ...quoted.filter((word) => this.secretWords().has(word.slice(0, WORD_START)))];
      return all.length === 0
        ? text
        : text.replace(WORD, (word) => (all.some((one) => isCutFrom(one, word)) ? '***' : word));
    };
    const { given, fix, message, ...others } = details;
    const showsGiven =
      given !== undefined &&
      clean(given) === given &&
      !this.isHidden({ start, end }) &&
      secretsInText(given).length === 0;
    return {
      message: clean(message),
      ...others,
      ...(showsGiven && { given }),
      ...(fix !== undefined && { fix: clean(fix) }),
    };
  }

  /** The starts of the words in the secrets that have a known form. */
  private secretWords(): ReadonlySet<string> {
    return (this.wordStarts ??= new Set(
      secretsInText(this.text)
        .flatMap(({ start, end }) => this.text.slice(start, Math.min(end, start + LONGEST_QUOTE)).match(WORD) ?? [])
        .map((word) => word.slice(0, WORD_START)),
    ));
  }

  /** The text with an asterisk for each character of a secret, so that all positions stay the same. */
  private masked(): string {
    if (this.maskedText !== undefined) return this.maskedText;
    const { text } = this;
    const spans = mergeSpans([...this.hidden, ...secretsInTextAndComments(text)]);
    if (spans.length === 0) return (this.maskedText = text);
    const units = Buffer.from(text, 'utf16le');
    let at = 0;
    for (const { start, end } of spans) {
      if (end <= at) continue;
      // A comment after a secret often has its old or its decoded value.
      COMMENT.lastIndex = end;
      const last = Math.min(COMMENT.test(text) ? COMMENT.lastIndex : end, text.length);
      for (at = Math.max(at, start); at < last; at++) {
        if (!SPACES.has(text.charCodeAt(at))) units.writeUInt16LE(ASTERISK, 2 * at);
      }
    }
    return (this.maskedText = units.toString('utf16le'));
  }
}

/** Whether a word of a message is a word of a secret, or the start of a long one. */
function isCutFrom(secret: string, word: string): boolean {
  return word === secret || (word.length >= 12 && secret.startsWith(word));
}
