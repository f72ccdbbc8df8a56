import { YamlError } from '../error';
import type { Span } from '../node';
import { parseYaml } from '../parser';
import { LimitError, ReadLimits } from '../read-limits';
import { compose } from './compose';
import { leadingJson } from './json';
import type { SourceNode } from './node';
import { simpleDocument } from './simple-document';

/** One document in a manifest file. Its span is relative to the file; all other offsets are relative to its start. */
export interface StreamDocument extends Span {
  /** Undefined when the document is empty, or cannot be read. */
  readonly root?: SourceNode | undefined;
  /** Why it cannot be read. */
  readonly problem?: YamlError;
  /** The start of text that kubectl silently drops. */
  readonly rest?: number | undefined;
}

const SEPARATOR = /(?<![^\n])---([^\n]*)\n?/g;
const OPENS_JSON = /^\s*\{/;

/**
 * Reads the documents of a file as kubectl does: it first splits at `---` lines, so an error affects only one document.
 * Reading ends with the first document that exceeds a limit; its problem is a `LimitError`.
 *
 * @param limits The counts of the files that were read before it, and are still in memory.
 */
export function readDocuments(text: string, limits = new ReadLimits()): readonly StreamDocument[] {
  const documents: StreamDocument[] = [];
  let start = 0;
  for (const { 0: line, 1: after = '', index } of text.includes('---') ? text.matchAll(SEPARATOR) : []) {
    readPart(text, { start, end: index }, limits, documents);
    if (documents.at(-1)?.problem instanceof LimitError) return documents;
    start = index + line.length;
    if (/^\s*(?:#|$)/.test(after)) continue;
    const problem = new YamlError('kubectl allows only a comment after ---', 3, line.length);
    documents.push({ start: index, end: start, problem });
  }
  readPart(text, { start, end: text.length }, limits, documents);
  return documents;
}

function readPart(text: string, part: Span, limits: ReadLimits, documents: StreamDocument[]): void {
  let { start } = part;
  const { end } = part;
  try {
    // JSON objects may follow each other without a separator, as jq prints them.
    while (OPENS_JSON.test(text.slice(start, end))) {
      const root = leadingJson(text.slice(start, end), limits);
      if (root === undefined) break;
      documents.push({ start, end: start + root.end, root });
      start += root.end;
    }
    if (start === end) return;
    // kubectl ends the last line with a line feed, which a block scalar there keeps.
    const yaml = text.slice(start, end) + (text[end - 1] === '\n' ? '' : '\n');
    const simple = simpleDocument(yaml);
    if (simple !== undefined) {
      limits.addValues(countValues(simple), 0);
      documents.push({ start, end, root: simple });
      return;
    }
    const { root, rest } = parseYaml(yaml, { dialect: 'v2', limits });
    documents.push({ start, end, root: root && compose(root, limits), rest });
  } catch (e) {
    if (!(e instanceof YamlError)) throw e;
    documents.push({ start, end, problem: e });
  }
}

function countValues(node: SourceNode): number {
  if (node.type === 'scalar') return 1;
  if (node.type === 'list') return node.items.reduce((sum, item) => sum + countValues(item), 1);
  return node.entries.reduce((sum, { value }) => sum + 1 + countValues(value), 1);
}
