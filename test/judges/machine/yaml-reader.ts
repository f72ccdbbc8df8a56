/** Asks gopkg.in/yaml.v3 what a text holds. */
import { askLines } from '../line-reader';

/** A node as yaml.v3 sees it. Lines and columns count from 1. */
export interface JudgedNode {
  readonly kind: string;
  readonly tag: string;
  readonly style: string;
  /** In base64. */
  readonly value: string;
  readonly anchor: string;
  readonly line: number;
  readonly column: number;
  readonly children: number;
  /** Of an alias: line and column of what it names. */
  readonly target: string;
}

/** What yaml.v3 says of a text. */
export interface JudgedText {
  /** Why it is refused; empty when it is read. */
  readonly error: string;
  /** The nodes of the first document, parents before their children; null when there is no document. */
  readonly nodes: readonly JudgedNode[] | null;
}

/** Asks about all texts in one process. */
export function askYamlReader(texts: readonly (string | Uint8Array)[]): readonly JudgedText[] {
  return askLines<JudgedText>('yaml-reader', texts);
}
