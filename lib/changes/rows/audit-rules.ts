import { isPlain } from '../../core/schema/type-guards';
import { formatInFull } from '../change-report';
import { sortKeys } from '../lock/lock-text';
import type { DraftRow } from '../target';

/** A policy as a record stores it. Empty if there is none, and undefined if only its digest is known. */
type StoredPolicy = readonly unknown[] | undefined;

/** Adds the rules that differ to the row of an audit policy. */
export function withChangedRules(row: DraftRow, before: StoredPolicy, after: StoredPolicy): DraftRow {
  if (after === undefined) return row;
  if (before === undefined) {
    const note = [row.note ?? [], 'the lock has only a digest of the old rules'].flat().join('; ');
    return { ...row, note };
  }
  const [from, to] = [toLines(before), toLines(after)];
  const [keptOld, keptNew] = findCommonLines(from, to);
  const rules = [
    ...from.filter((line) => !keptOld.has(line)).map(({ label, text }) => `- ${label}: ${text}`),
    ...to.filter((line) => !keptNew.has(line)).map(({ label, text }) => `+ ${label}: ${text}`),
  ];
  return rules.length === 0 ? row : { ...row, rules };
}

interface Line {
  readonly label: string;
  readonly text: string;
  /** Equal for equal rules, whatever their position. Unlike the text, it tells `[a, b]` from `['a, b']`. */
  readonly key: string;
}

function toLines([options = {}, ...rules]: readonly unknown[]): readonly Line[] {
  const toLine = (label: string, value: unknown): Line => {
    const sorted = sortKeys(value);
    const { level, ...others } = isPlain(sorted) ? sorted : {};
    return {
      label,
      text: formatInFull(level === undefined ? sorted : { level, ...others }),
      key: JSON.stringify(sorted),
    };
  };
  const hasOptions = isPlain(options) && Object.keys(options).length > 0;
  return [...(hasOptions ? [toLine('options', options)] : []), ...rules.map((rule, i) => toLine(`rules[${i}]`, rule))];
}

/** The longest sequence of lines that both have in the same order. The first matching rule wins, so a moved rule is a change. */
function findCommonLines(from: readonly Line[], to: readonly Line[]): readonly [Set<Line>, Set<Line>] {
  interface Match {
    readonly old: number;
    readonly line: Line;
    readonly previous: Match | undefined;
  }
  const positions = Map.groupBy(from.keys(), (i) => from[i]!.key);
  // For each length, the sequence that ends earliest among the old lines.
  const ends: Match[] = [];
  for (const line of to) {
    for (const old of positions.get(line.key)?.toReversed() ?? []) {
      const length = ends.findLastIndex((end) => end.old < old) + 1;
      ends[length] = { old, line, previous: ends[length - 1] };
    }
  }
  const common = [new Set<Line>(), new Set<Line>()] as const;
  for (let match = ends.at(-1); match !== undefined; match = match.previous) {
    common[0].add(from[match.old]!);
    common[1].add(match.line);
  }
  return common;
}
