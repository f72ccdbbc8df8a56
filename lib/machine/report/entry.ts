import type { FindingType } from '../../core/errors/finding-type';

/**
 * The severity of an entry in a report.
 * - `error`: nothing is written.
 * - `warning`: the run fails only with `strict`.
 * - `note`: something that Butane itself does not detect. It never makes a run fail.
 */
export type ReportLevel = 'error' | 'warning' | 'note';

/** An entry of a report: the problem, its position, and what to change. */
export class ReportEntry {
  /** @internal */
  public constructor(
    /** Error, warning or note. */
    public readonly level: ReportLevel,
    /** The definition of its code: why it matters, and how to fix it. */
    public readonly type: FindingType,
    /** The problem, in upstream's wording if upstream reports it. */
    public readonly message: string,
    /** The path, with the field names of the source: `$.storage.files.0.mode`. Empty for the whole document. */
    public readonly path: string,
    /** The 1-based line; undefined if there is no source text. */
    public readonly line: number | undefined,
    /** The 1-based column, in characters. */
    public readonly column: number | undefined,
  ) {}

  /** Stable code, for example `KV5302`. */
  public get code(): string {
    return this.type.code;
  }

  /**
   * The entry as `butane --raw-errors` prints it: `error at $.storage.files.0.mode, line 6 col 13: illegal file mode`.
   */
  public toString(): string {
    const place = this.line === undefined ? '' : `line ${this.line} col ${this.column}`;
    const where = [this.path, place].filter((part) => part !== '').join(', ');
    return `${this.level}${where === '' ? '' : ` at ${where}`}: ${this.message}`;
  }
}
