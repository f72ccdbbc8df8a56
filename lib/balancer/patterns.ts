import type { TextPattern } from '../core/schema/patterns';

/** A word that both haproxy and keepalived read literally: no space, quote, comment, variable or brace. */
export const WORD_PATTERN: TextPattern = {
  pattern: /^[A-Za-z0-9_./:@%+=,-]+$/,
  form: 'letters, digits and _ . / : @ % + = , -',
  maxLength: 255,
};

/** The name of a section, a server, a script or an instance. */
export const NAME_PATTERN: TextPattern = {
  pattern: /^[A-Za-z0-9][A-Za-z0-9_.-]*$/,
  form: 'letters, digits and _ . -, beginning with a letter or digit',
  maxLength: 63,
};

/** A duration with its unit. */
export const TIME_PATTERN: TextPattern = {
  pattern: /^[1-9]\d{0,6}(?:ms|s|m|h|d)$/,
  form: 'a number and its unit: ms, s, m, h or d, for example 500ms or 1h',
};

const MILLISECONDS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;

/** Converts a string that matches `TIME_PATTERN` to milliseconds. */
export function toMilliseconds(time: string): number {
  const unit = time.replace(/^\d+/, '') as keyof typeof MILLISECONDS;
  return Number.parseInt(time, 10) * MILLISECONDS[unit];
}

/** TCP ports. */
export const PORT_RANGE = { min: 1, max: 65_535 };
