import { throwYamlError } from './error';
import type { TokenQueue } from './token';

const DEEPEST = 10_000;

/** The open block-style lists and objects. Their columns determine where they end. */
export class Blocks {
  /** The column of the innermost one; -1 when none is open. */
  public indent = -1;
  private readonly outer: number[] = [];

  public constructor(private readonly queue: TokenQueue) {}

  /** Opens a list or an object, if one starts at this column. */
  public roll(column: number, type: 'block-sequence' | 'block-mapping', at: number, place = this.queue.length): void {
    if (this.indent >= column) return;
    this.outer.push(this.indent);
    if (this.outer.length > DEEPEST) throwYamlError('the file is nested too deeply', at);
    this.indent = column;
    this.queue.add(type, at, at, place);
  }

  /** Closes the collections that are indented further than a column. */
  public unroll(column: number, at: number): void {
    while (this.indent > column) {
      this.queue.add('block-end', at, at);
      this.indent = this.outer.pop() ?? -1;
    }
  }
}
