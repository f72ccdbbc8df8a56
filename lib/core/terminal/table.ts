import type { Color, TerminalStyle } from './style';
import { paint } from './style';

/** A row of a table. */
export interface TableRow {
  readonly cells: readonly string[];
  /** The color of the first cell. */
  readonly color?: Color | undefined;
  /** Lines to show below the row, outside its columns. */
  readonly below?: readonly string[] | undefined;
}

const GAP = '  ';
/** Callers indent a table by this many columns. */
const MARGIN = 2;
/** Text in a narrower column is hard to read. */
const MIN_WRAPPED_WIDTH = 30;
const INDENT = '    ';

/**
 * Lays out rows in aligned columns. If they are too wide for the terminal, the last column is wrapped. If that leaves it
 * too little room, each row is laid out separately.
 */
export function formatTable(rows: readonly TableRow[], style: TerminalStyle): readonly string[] {
  const width = (style.width ?? Infinity) - MARGIN;
  const widths = (rows[0]?.cells ?? []).map((_, i) =>
    rows.reduce((most, { cells }) => Math.max(most, cells[i]!.length), 0),
  );
  const offset = widths.slice(0, -1).reduce((sum, columns) => sum + columns + GAP.length, 0);
  const room = width - offset;
  const hasWiderWord = rows.some(({ cells }) =>
    cells
      .at(-1)!
      .split(' ')
      .some((word) => word.length > room),
  );
  const linesBelow = ({ below = [] }: TableRow): readonly string[] =>
    below.flatMap((text) =>
      wrapWords(text, width - INDENT.length - GAP.length).map((line, i) => INDENT + (i === 0 ? '' : GAP) + line),
    );
  if (hasWiderWord || room < Math.min(MIN_WRAPPED_WIDTH, widths.at(-1) ?? 0)) {
    return rows.flatMap((row) => [...stackCells(row, width, style), ...linesBelow(row)]);
  }
  return rows.flatMap((row) => {
    const { cells, color } = row;
    const padded = cells
      .slice(0, -1)
      .map((text, i) => paint(text, i === 0 ? color : undefined, style) + ' '.repeat(widths[i]! - text.length));
    const [first, ...others] = wrapWords(cells.at(-1)!, room);
    return [
      [...padded, first].join(GAP).trimEnd(),
      ...others.map((line) => ' '.repeat(offset) + line),
      ...linesBelow(row),
    ];
  });
}

/** Puts the cells that fit on the first line, and each other cell below it. */
function stackCells({ cells: [title = '', ...cells], color }: TableRow, width: number, style: TerminalStyle): string[] {
  const details = cells.filter((text) => text !== '');
  const overflow = details.findIndex(
    (_, i) => [title, ...details.slice(0, i + 1)].join(GAP).length > width - INDENT.length,
  );
  const below = overflow < 0 ? [] : details.splice(overflow);
  const [first, ...others] = wrapWords(title, width - INDENT.length).map((line) => paint(line, color, style));
  return [
    [first, ...details].join(GAP),
    ...[...others, ...below.flatMap((text) => wrapWords(text, width - INDENT.length))].map((line) => INDENT + line),
  ];
}

/** Breaks a string into lines at spaces. A longer word stays whole, so that it can be copied. */
export function wrapWords(text: string, width: number): readonly string[] {
  const [first = '', ...words] = text.split(' ');
  const lines = [first];
  for (const word of words) {
    if (lines.at(-1)!.length + word.length < width) lines[lines.length - 1] += ` ${word}`;
    else if (word !== '') lines.push(word);
  }
  return lines.map((line) => line.trimEnd());
}
