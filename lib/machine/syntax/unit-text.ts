import { quote } from './quote';
import { isSpace, isWholeRune, runeAt, trimSpace } from './runes';

/** systemd truncates lines of this many bytes. Ignition rejects them if its reader has the whole line buffered. */
const LINE_MAX = 2048;
/** The buffer size of Ignition's unit reader. The buffered data determines which long lines it detects. */
const READ_AHEAD = 4096;

const END = -1;
const LF = 0x0a;
const CR = 0x0d;
const SPACE = 0x20;
const BACKSLASH = 0x5c;
const OPEN = 0x5b;
const CLOSE = 0x5d;
const EQUALS = 0x3d;
const HASH = 0x23;
const SEMICOLON = 0x3b;

const NEWLINE_IN_NAME = 'unexpected newline encountered while parsing option name';

/** Parses the text of a unit from the start, as Ignition does. */
export class UnitText {
  /** The names of the sections that have an option. */
  public readonly sections = new Set<string>();
  private at = 0;
  /** The offset up to which the reader has buffered. */
  private ahead = 0;
  private newline = -1;
  /** The current section; undefined before the first one. */
  private section: string | undefined;

  public constructor(private readonly bytes: Uint8Array) {}

  /** Reads the whole text. Returns the error, or undefined. */
  public read(): string | undefined {
    for (;;) {
      const problem = this.lineProblem();
      if (problem !== undefined) return problem;
      const start = this.at;
      const code = this.next();
      if (code === END) return undefined;
      const wrong = this.part(code, start);
      if (wrong !== undefined) return wrong;
    }
  }

  private part(code: number, start: number): string | undefined {
    if (code === OPEN) return this.lineProblem() ?? this.sectionHead();
    if (code === HASH || code === SEMICOLON) {
      const problem = this.lineProblem();
      if (problem === undefined) this.skipComment();
      return problem;
    }
    // Text before the first section is not an option.
    if (this.section === undefined || isSpace(code)) return undefined;
    this.at = start;
    return this.option(this.section);
  }

  private sectionHead(): string | undefined {
    const name = this.until(CLOSE);
    if (name.at(-1) !== CLOSE) return 'unable to find end of section';
    const problem = this.lineProblem();
    if (problem !== undefined) return problem;
    const rest = trimSpace(this.line());
    // Upstream's message is meant to include the section name, but the name is always empty.
    if (rest.length > 0) return `found garbage after section name : ${quote(rest)}`;
    this.section = Buffer.from(name.subarray(0, -1)).toString('latin1');
    return undefined;
  }

  private option(section: string): string | undefined {
    const problem = this.lineProblem();
    if (problem !== undefined) return problem;
    for (;;) {
      const code = this.next();
      if (code === END) return 'EOF';
      if (code === LF || code === CR) return NEWLINE_IN_NAME;
      if (code === EQUALS) break;
    }
    for (;;) {
      const tooLong = this.lineProblem();
      if (tooLong !== undefined) return tooLong;
      const line = this.line();
      if (line.at(-1) !== BACKSLASH) break;
    }
    this.sections.add(section);
    return undefined;
  }

  private skipComment(): void {
    let line: Uint8Array;
    do {
      line = this.line();
      if (line.at(-1) === SPACE) line = line.subarray(0, -1);
    } while (line.at(-1) === BACKSLASH);
  }

  /** The rest of the line, including a carriage return before the line feed. */
  private line(): Uint8Array {
    const line = this.until(LF);
    if (line.at(-1) === LF) return line.subarray(0, -1);
    return line.at(-1) === CR ? line.subarray(0, -1) : line;
  }

  /** The next character, or END. */
  private next(): number {
    const byte = this.bytes[this.at];
    if (byte !== undefined && byte < 0x80 && this.at < this.ahead) {
      this.at++;
      return byte;
    }
    while (!isWholeRune(this.bytes, this.at, this.ahead) && this.ahead < this.bytes.length) this.readAhead();
    const { code, size } = runeAt(this.bytes, this.at, this.ahead);
    this.at += size;
    return size === 0 ? END : code;
  }

  /** Reads up to and including a byte, or to the end if the byte does not occur. */
  private until(byte: number): Uint8Array {
    const start = this.at;
    const found = this.bytes.indexOf(byte, start);
    const end = found < 0 ? this.bytes.length : found + 1;
    while (this.ahead < end) {
      if (this.ahead - this.at >= READ_AHEAD) this.at = this.ahead;
      this.readAhead();
    }
    this.at = end;
    return this.bytes.subarray(start, end);
  }

  private readAhead(): void {
    this.ahead = Math.min(this.at + READ_AHEAD, this.bytes.length);
  }

  private lineProblem(): string | undefined {
    if (this.ahead - this.at < LINE_MAX) return undefined;
    if (this.newline < this.at) {
      let end = this.at;
      while (end < this.bytes.length && this.bytes[end] !== LF && this.bytes[end] !== CR) end++;
      this.newline = end;
    }
    return this.newline - this.at >= LINE_MAX ? `line too long (max ${LINE_MAX} bytes)` : undefined;
  }
}
