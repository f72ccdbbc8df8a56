/** A stream that may be a terminal. */
export interface MaybeTerminal {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
}

/** How text for people is laid out. */
export interface TerminalStyle {
  /** The number of columns. Undefined for a log or a pipe, which gets whole lines, one for each row. */
  readonly width: number | undefined;
  readonly hasColor: boolean;
}

/** The style of logs and pipes. */
export const PLAIN: TerminalStyle = { width: undefined, hasColor: false };

/** The variable that tells a child process that its piped output reaches a terminal with colors. */
export const COLOR_VARIABLE = 'KVORUM_COLOR';

const DEFAULT_WIDTH = 80;
const COLORS = { red: 31, green: 32, yellow: 33, cyan: 36 } as const;

export type Color = keyof typeof COLORS;

/** The style for a stream. `NO_COLOR` and `TERM=dumb` turn colors off, and `COLUMNS` replaces a terminal's width. */
export function styleOf({ isTTY = false, columns = 0 }: MaybeTerminal): TerminalStyle {
  const { NO_COLOR = '', TERM, COLUMNS, [COLOR_VARIABLE]: forced } = process.env;
  return {
    width: isTTY ? ([Number(COLUMNS), columns].find((width) => width > 0) ?? DEFAULT_WIDTH) : undefined,
    hasColor: (isTTY || forced === '1') && NO_COLOR === '' && TERM !== 'dumb',
  };
}

/** The variables that give a child process this style, although its output is piped. */
export function styleVariables({ width, hasColor }: TerminalStyle): Readonly<Record<string, string>> {
  return { ...(width !== undefined && { COLUMNS: String(width) }), ...(hasColor && { [COLOR_VARIABLE]: '1' }) };
}

/** Colors a string, if the style has colors. */
export function paint(text: string, color: Color | undefined, { hasColor }: TerminalStyle): string {
  return hasColor && color !== undefined && text !== '' ? `\u001b[1;${COLORS[color]}m${text}\u001b[0m` : text;
}

/** Colors the first line of a finding by its level. */
export function paintFinding(text: string, level: 'error' | 'warning', style: TerminalStyle): string {
  return text.replace(/^.*/, (line) => paint(line, level === 'error' ? 'red' : 'yellow', style));
}
