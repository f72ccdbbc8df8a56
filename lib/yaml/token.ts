/** How a scalar is written. It determines whether the value can be anything other than a string. */
export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal' | 'folded';

/** The kinds of YAML tokens. */
export type TokenType =
  | 'stream-end'
  | 'version'
  | 'tag-directive'
  | 'document-start'
  | 'document-end'
  | 'block-sequence'
  | 'block-mapping'
  | 'block-end'
  | '['
  | ']'
  | '{'
  | '}'
  | ','
  | '-'
  | 'key'
  | 'value'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar';

/** A YAML token, with offsets into the text. Token objects are reused, so do not keep a reference to one. */
export class Token {
  public type: TokenType = 'stream-end';
  public start = 0;
  public end = 0;
  /** The value of a kept scalar, the name of an anchor, or the handle of a tag or directive. */
  public value = '';
  /** Whether a scalar's value is stored in its token, because it differs from the source text. */
  public isKept = false;
  /** The text that follows the handle of a tag; the prefix of a directive. */
  public suffix = '';
  public style: ScalarStyle = 'plain';
}

/** The tokens that have been scanned but not consumed yet. */
export class TokenQueue {
  /** The number of consumed tokens. */
  public taken = 0;
  private readonly slots: Token[] = [];
  private first = 0;
  private behind = 0;

  /** The number of queued tokens. */
  public get length(): number {
    return this.behind - this.first;
  }

  /** The next token. */
  public get head(): Token {
    return this.slots[this.first]!;
  }

  /** Consumes the next token. Its fields stay valid until another token is added. */
  public take(): void {
    this.first += 1;
    this.taken += 1;
  }

  /** Inserts a token at the queue position `before`, or at the end if the token at that position was already consumed. */
  public add(type: TokenType, start: number, end: number, before = this.length): Token {
    const { slots } = this;
    const place = before < 0 ? this.length : before;
    if (this.behind === slots.length) this.makeRoom();
    const token = slots[this.behind]!;
    for (let i = this.behind; i > this.first + place; i--) slots[i] = slots[i - 1]!;
    slots[this.first + place] = token;
    this.behind += 1;
    token.type = type;
    token.start = start;
    token.end = end;
    return token;
  }

  private makeRoom(): void {
    const { slots, first, behind } = this;
    if (first < slots.length / 2) {
      slots.push(new Token());
      return;
    }
    for (let i = first; i < behind; i++) {
      const used = slots[i - first]!;
      slots[i - first] = slots[i]!;
      slots[i] = used;
    }
    this.first = 0;
    this.behind = behind - first;
    if (this.behind === slots.length) slots.push(new Token());
  }
}
