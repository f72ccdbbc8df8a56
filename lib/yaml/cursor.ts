import { END, isBlank, isBreak, isBreakOrEnd, isSeparator } from './characters';

/** A position in the text, and its line. */
export class Cursor {
  /** The offset of the next character. */
  public at = 0;
  /** The 0-based line number. */
  public line = 0;
  /** The length of the text. */
  public readonly length: number;
  private lineStart = 0;

  /**
   * @param text The text.
   */
  public constructor(public readonly text: string) {
    this.length = text.length;
  }

  /** How many characters of the line come before this one. */
  public get column(): number {
    return this.at - this.lineStart;
  }

  /** The code of the next character. */
  public peek(): number {
    return this.at < this.length ? this.text.charCodeAt(this.at) : END;
  }

  /** The code of the character `count` positions after the next one. */
  public ahead(count: number): number {
    const at = this.at + count;
    return at < this.length ? this.text.charCodeAt(at) : END;
  }

  /** Skips one line break. CRLF counts as one. */
  public passBreak(): void {
    this.at += this.peek() === 0x0d && this.ahead(1) === 0x0a ? 2 : 1;
    this.line += 1;
    this.lineStart = this.at;
  }

  /** Skips one line break, and returns what it becomes in a scalar's value. */
  public readBreak(): string {
    const c = this.peek();
    this.passBreak();
    return c === 0x2028 ? '\u2028' : c === 0x2029 ? '\u2029' : '\n';
  }

  /** Skips spaces and tabs. */
  public passBlanks(): void {
    while (isBlank(this.peek())) this.at += 1;
  }

  /** Skips a comment, if one starts here. */
  public passComment(): void {
    if (this.peek() === 0x23) this.passLine();
  }

  /** Skips to the next line break. */
  public passLine(): void {
    const { text, length } = this;
    let { at } = this;
    while (at < length && !isBreak(text.charCodeAt(at))) at += 1;
    this.at = at;
  }

  /** Skips what may follow a directive or a block header: blanks, a comment, a line break. */
  public passRestOfLine(): boolean {
    this.passBlanks();
    this.passComment();
    if (!isBreakOrEnd(this.peek())) return false;
    if (isBreak(this.peek())) this.passBreak();
    return true;
  }

  /** Whether this line starts with a document marker: three hyphens or three dots. */
  public atMarker(): boolean {
    if (this.at !== this.lineStart) return false;
    const c = this.peek();
    if (c !== 0x2d && c !== 0x2e) return false;
    return this.ahead(1) === c && this.ahead(2) === c && isSeparator(this.ahead(3));
  }
}
