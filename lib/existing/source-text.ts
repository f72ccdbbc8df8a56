import { AuditFinding, SourceFile } from '../audit/finding';
import type { Diagnostic } from '../core/errors/diagnostic';
import { decodeLoosely, decodeText } from '../yaml/bytes';
import { LineMap } from '../yaml/line-map';
import type { Span } from '../yaml/node';
import type { InputFile } from './input-files';
import { secretsInText } from './secret-text';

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
    this.shown = undefined;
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
  public finding({ type, details: all }: Diagnostic, span: Span): AuditFinding {
    const { given, ...others } = all;
    const isSecret =
      given !== undefined && (secretsInText(given).length > 0 || this.hidden.some(({ start }) => start === span.start));
    const details = isSecret ? others : all;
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
      return file.finding({ type, details: { ...details, message } }, value);
    }
    const outerLine = file.lineOf(value.start) + line;
    return file.finding(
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

  private masked(): string {
    let masked = '';
    for (const { start, end } of [...this.hidden, ...secretsInText(this.text)].sort((a, b) => a.start - b.start)) {
      masked += this.text.slice(masked.length, start);
      masked += this.text.slice(masked.length, end).replace(/\S/g, '*');
    }
    return masked + this.text.slice(masked.length);
  }
}
