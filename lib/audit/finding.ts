import type { Diagnostic } from '../core/errors/diagnostic';
import type { FindingDetails } from '../core/errors/error';
import { KvorumError } from '../core/errors/error';
import type { FindingLevel, FindingType } from '../core/errors/finding-type';
import { isAcknowledgeable } from '../core/errors/finding-type';
import type { MapNode, SourceNode } from '../yaml/kubernetes/node';
import type { Span } from '../yaml/node';
import type { PathStep, PolicyPlace } from './policy-place';
import { pathText } from './policy-place';
import type { Source } from './reader/source';

/** A position in a file. Lines and columns start at 1; a column counts UTF-16 units. */
export interface SourcePosition {
  /** Name of the file, as it was given. */
  readonly file: string;
  /** The line. */
  readonly line: number;
  /** The column. */
  readonly column: number;
}

/** A policy file, used to locate findings. */
export class SourceFile {
  private lines: readonly Span[] | undefined;
  /** Object values indexed by key, because an object may have as many problems as keys. */
  private readonly values = new Map<MapNode, ReadonlyMap<string, SourceNode>>();

  /**
   * @param file Its name.
   * @param source The text of the file.
   */
  public constructor(
    public readonly file: string,
    private readonly source: Source,
  ) {}

  /** The location of a problem. */
  public spanOf(problem: Diagnostic<PolicyPlace>): Span {
    return problem.span ?? this.spanAt(problem.path);
  }

  /** The location of a value, or of the nearest enclosing value that is written in the file. */
  public spanAt(path: readonly PathStep[]): Span {
    let node = this.source.root;
    if (node === undefined) return { start: 0, end: 1 };
    for (const step of path) {
      const next = this.inside(node, step);
      if (next === undefined) break;
      node = next;
    }
    return headOf(node);
  }

  /** The line and the column of an offset. */
  public position(offset: number): SourcePosition {
    const lines = (this.lines ??= linesOf(this.source.text));
    let low = 0;
    let high = lines.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (lines[middle]!.start <= offset) low = middle;
      else high = middle - 1;
    }
    return { file: this.file, line: low + 1, column: offset - lines[low]!.start + 1 };
  }

  /** The text of a line, without its line ending. */
  public lineText(line: number): string {
    const { start, end } = (this.lines ??= linesOf(this.source.text))[line - 1]!;
    return this.source.text.slice(start, end);
  }

  private inside(node: SourceNode, step: PathStep): SourceNode | undefined {
    if (typeof step === 'number') return node.type === 'list' ? node.items[step] : undefined;
    if (node.type !== 'map') return undefined;
    let values = this.values.get(node);
    // If a key is repeated, the last value wins.
    if (values === undefined) this.values.set(node, (values = new Map(node.entries.map((e) => [e.key, e.value]))));
    return values.get(step);
  }
}

function linesOf(text: string): readonly Span[] {
  const lines: Span[] = [];
  let start = 0;
  for (const { 0: mark, index: end } of text.matchAll(/\r\n|[\r\n\u0085\u2028\u2029]/g)) {
    lines.push({ start, end });
    start = end + mark.length;
  }
  lines.push({ start, end: text.length });
  return lines;
}

// For a list or an object, only the first line is worth showing.
function headOf(node: SourceNode): Span {
  if (node.type === 'scalar') return node;
  const first = node.type === 'list' ? undefined : node.entries[0]?.keySpan;
  return first === undefined || first.start < node.start ? { start: node.start, end: node.start + 1 } : first;
}

/** A problem in a policy: its code, details and location. */
export class AuditFinding {
  /** The code and its meaning. */
  public readonly type: FindingType;
  /** The message and the rest of the finding. */
  public readonly details: FindingDetails;
  /** Position in the file; undefined for a policy that was not read from a file. */
  public readonly position: SourcePosition | undefined;
  readonly #excerpt: string;

  /** @internal */
  public constructor(problem: Diagnostic<PolicyPlace>, file: SourceFile | undefined) {
    this.type = problem.type;
    const property = pathText(problem.path);
    this.details = property === '' ? problem.details : { ...problem.details, property };
    const span = file?.spanOf(problem);
    this.position = span === undefined ? undefined : file?.position(span.start);
    this.#excerpt = file === undefined || span === undefined ? '' : formatExcerpt(file, span);
  }

  /** Stable code, for example `KV4005`. */
  public get code(): string {
    return this.type.code;
  }

  /** Whether it is an error or a warning. */
  public get level(): FindingLevel {
    return this.type.level;
  }

  /** Whether it can be acknowledged with a reason. Problems that the API server rejects cannot. */
  public get isAcknowledgeable(): boolean {
    return isAcknowledgeable(this.type);
  }

  /** The finding in the format of a compiler: position, code, marked line, allowed values and the change to make. */
  public toString(): string {
    const { message, property, given, allowed, fix } = this.details;
    const { position } = this;
    const where = position === undefined ? '' : `${position.file}:${position.line}:${position.column}: `;
    const what = property === undefined ? '' : ` (${property})`;
    const lines = [`${where}${this.level} ${this.code}: ${message}${what}`];
    if (this.#excerpt !== '') lines.push(this.#excerpt);
    if (given !== undefined) lines.push(`  given:   ${given}`);
    if (allowed !== undefined && allowed !== '') lines.push(`  allowed: ${allowed}`);
    const change = fix ?? this.type.fix;
    if (change !== undefined) lines.push(`  change:  ${change}`);
    return lines.join('\n').replace(UNPRINTABLE, '\ufffd');
  }

  /** The finding as an error, with its position in the file. */
  public toError(): KvorumError {
    const { position } = this;
    const path = position === undefined ? undefined : `${position.file}:${position.line}:${position.column}`;
    return new KvorumError(this.type, path, this.details);
  }
}

/** Creates the file that findings refer to. */
export function createSourceFile(name: string, source: Source): SourceFile {
  return new SourceFile(name, source);
}

/** Converts problems to findings, sorted by position. */
export function locateFindings(
  problems: readonly Diagnostic<PolicyPlace>[],
  file: SourceFile | undefined,
): readonly AuditFinding[] {
  return problems
    .map((problem) => ({ problem, at: file?.spanOf(problem).start ?? 0 }))
    .sort((a, b) => a.at - b.at)
    .map(({ problem }) => new AuditFinding(problem, file));
}

const WIDEST = 160;

function formatExcerpt(file: SourceFile, span: Span): string {
  const { line, column } = file.position(span.start);
  const text = file.lineText(line);
  // A long line is cropped around the position.
  const from = column > WIDEST ? column - WIDEST / 2 : 0;
  const shown = text.slice(from, from + WIDEST).replaceAll('\t', ' ');
  if (shown.trim() === '') return '';
  const length = Math.max(1, Math.min(span.end, span.start + text.length - column + 1) - span.start);
  const number = String(line);
  const mark = '^'.repeat(Math.min(length, Math.max(1, WIDEST - (column - from) + 1)));
  return `${number} | ${shown}\n${' '.repeat(number.length)} | ${' '.repeat(column - 1 - from)}${mark}`;
}

// A file may hold what moves a terminal's cursor, or changes its colours.
// eslint-disable-next-line no-control-regex -- these are what is replaced
const UNPRINTABLE = /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;
