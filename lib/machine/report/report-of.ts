import type { LineBreaks } from '../../yaml/line-map';
import type { RawNode } from '../../yaml/node';
import { ReportEntry } from './entry';
import type { Path } from './path';
import { formatPath } from './path';
import { Report } from './report';
import type { ReportRule } from './rule';
import type { Place } from './source-map';
import { SourceMap } from './source-map';

/** A finding in the source text. */
export interface FoundInText {
  readonly rule: ReportRule;
  /** The path, with the field names of the source. */
  readonly path: Path;
  /** Upstream's message. */
  readonly message: string;
  /** Whether it refers to the key rather than its value. */
  readonly isKey?: boolean;
  /** The offset in the text, if it is more precise than the path. */
  readonly offset?: number;
}

/**
 * Builds the report for a source text.
 *
 * @param shown The text whose lines are printed.
 */
export function reportOf(
  found: readonly FoundInText[],
  text: string,
  root: RawNode | undefined,
  compat: boolean,
  breaks: LineBreaks = 'yaml',
  shown = text,
): Report {
  if (found.length === 0) return new Report([], '', compat);
  const map = new SourceMap(root, text, breaks);
  const entries = found.map(({ rule, path, message, isKey, offset }) => {
    const place: Place | undefined = offset === undefined ? map.place(path, isKey) : map.placeOf(offset);
    const level = rule.isNote === true ? 'note' : rule.type.level;
    const at = offset === undefined || path.length > 0 ? path : map.pathTo(offset);
    return new ReportEntry(
      level,
      rule.type,
      message,
      at.length === 0 ? '' : formatPath(at),
      place?.line,
      place?.column,
    );
  });
  return new Report(entries, shown, compat, breaks);
}
