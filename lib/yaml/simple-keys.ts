import type { Cursor } from './cursor';
import { rejectNoBreakSpace, throwYamlError } from './error';

/** A position where a key without `?` may have started. Its `:` has not been seen yet. */
export class SimpleKey {
  public isPossible = false;
  /** Whether its token is held back until the `:` is seen. */
  public isAwaited = false;
  public isRequired = false;
  public tokenNumber = 0;
  public at = 0;
  public line = 0;
  public column = 0;
}

const LONGEST_KEY = 1024;

/** The possible keys: one for the block context, and one for each open bracket. */
export class SimpleKeys {
  private readonly keys: SimpleKey[] = [];

  public constructor(private readonly cursor: Cursor) {}

  /** Opens a bracket level. `tokenNumber` is the number of the bracket's own token. */
  public open(level: number, tokenNumber: number): void {
    if (this.keys.length === level) this.keys.push(new SimpleKey());
    const key = this.keys[level]!;
    key.isPossible = false;
    key.tokenNumber = tokenNumber;
  }

  /**
   * Closes a bracket level. Go's parsers then release the token that was held back for that level. For `[]`, in which
   * no key started, that is the token of the brackets themselves.
   */
  public close(level: number): void {
    const outer = this.keys[level - 1]!;
    if (outer.tokenNumber === this.keys[level]!.tokenNumber) outer.isAwaited = false;
  }

  /** Records that a key may start at the cursor. */
  public save(level: number, tokenNumber: number, isRequired: boolean): void {
    this.drop(level);
    const { at, line, column } = this.cursor;
    const key = this.keys[level]!;
    key.isPossible = true;
    key.isAwaited = true;
    key.isRequired = isRequired;
    key.tokenNumber = tokenNumber;
    key.at = at;
    key.line = line;
    key.column = column;
  }

  /** Discards the possible key of a level, because something other than its `:` followed. */
  public drop(level: number): void {
    const key = this.keys[level]!;
    if (key.isPossible && key.isRequired) this.refuseKey(key, 'a key needs a : after it');
    key.isPossible = false;
  }

  /** The key of a level, if its `:` may come at the cursor. */
  public find(level: number): SimpleKey | undefined {
    const key = this.keys[level]!;
    return key.isPossible && this.isValid(key) ? key : undefined;
  }

  /** Whether a token may turn out to be one of the keys. */
  public mayBe(tokenNumber: number, level: number): boolean {
    for (let i = level; i >= 0; i--) {
      const key = this.keys[i]!;
      if (!key.isPossible || !key.isAwaited) continue;
      if (key.tokenNumber === tokenNumber) return this.isValid(key);
      // Keys of outer levels start even earlier.
      if (key.tokenNumber < tokenNumber) return false;
    }
    return false;
  }

  private refuseKey({ at }: SimpleKey, message: string): never {
    const { text } = this.cursor;
    rejectNoBreakSpace(text, text.indexOf(':', at), at);
    return throwYamlError(message, at);
  }

  private isValid(key: SimpleKey): boolean {
    if (key.line === this.cursor.line && this.isNear(key.at)) return true;
    if (key.isRequired) this.refuseKey(key, 'a key needs a : after it, on the same line');
    return false;
  }

  private isNear(at: number): boolean {
    const units = this.cursor.at - at;
    if (units <= LONGEST_KEY) return true;
    // The limit is in characters, and some characters take two code units.
    return units <= 2 * LONGEST_KEY && [...this.cursor.text.slice(at, this.cursor.at)].length <= LONGEST_KEY;
  }
}
