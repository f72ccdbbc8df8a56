import type { Diagnostic } from '../../core/errors/diagnostic';
import { findClosest, show } from '../../core/errors/format';
import { BALANCER_FILE } from './codes';

/** The position of a diagnostic in a configuration file. */
export interface LinePlace {
  readonly span: ConfigLine;
}

/** A line of a configuration without its comment. `start` and `end` are offsets in the file. */
export interface ConfigLine {
  /** Its words as they are written, with their quotes. */
  readonly words: readonly string[];
  readonly start: number;
  readonly end: number;
}

/** Splits a file into its non-empty lines. A word that starts with one of `comments` ends its line. */
export function splitConfigLines(text: string, word: RegExp, comments: string): readonly ConfigLine[] {
  return [...text.matchAll(/[^\r\n]+/g)].flatMap(({ 0: line, index }) => {
    const all = [...line.matchAll(word)];
    const comment = all.findIndex(([one]) => comments.includes(one.charAt(0)));
    const found = comment < 0 ? all : all.slice(0, comment);
    const last = found.at(-1);
    return last === undefined
      ? []
      : [
          {
            words: found.map(([one]) => one),
            start: index + found[0]!.index,
            end: index + last.index + last[0].length,
          },
        ];
  });
}

/** Whether a word consists of four numbers, one of which is too large for an IPv4 address. */
export function isMalformedIpv4(word: string): boolean {
  return /^\d+(?:\.\d+){3}$/.test(word) && word.split('.').some((part) => Number(part) > 255);
}

/** What a parser records in addition to the model that it builds. */
export class ConfigNotes {
  public readonly problems: Diagnostic<LinePlace>[] = [];
  /** The lines that were not checked, because a keyword or a value is unknown. */
  public readonly unknown: ConfigLine[] = [];
  /** Lines that the model cannot express. If there are any, the model must not replace the file. */
  public readonly unfit: ConfigLine[] = [];
  /** The line of each property of the model. */
  public readonly places = new Map<string, ConfigLine>();

  /** Locates a diagnostic of the model at the line of its property. */
  public placed({ type, details: { property = '', ...details } }: Diagnostic): Diagnostic<LinePlace> {
    return { type, details, span: this.lineOf(property) };
  }

  /** The line of a property, or of the nearest enclosing property. */
  public lineOf(property: string): ConfigLine {
    let at = property;
    while (at !== '' && !this.places.has(at)) at = at.slice(0, Math.max(0, at.lastIndexOf('.'), at.lastIndexOf('[')));
    return this.places.get(at) ?? { words: [], start: 0, end: 1 };
  }

  /** Records a line whose keyword is not in `known`. */
  public addUnknown(line: ConfigLine, keyword: string, known: readonly string[]): void {
    this.unknown.push(line);
    const guess = findClosest(keyword, known);
    if (guess === undefined || guess === keyword) return;
    const details = { message: `the keyword ${show(keyword)} is unknown`, fix: `did you mean ${guess}?` };
    this.problems.push({ type: BALANCER_FILE.misspelled, details, span: line });
  }
}
