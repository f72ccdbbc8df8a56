import { printable } from '../../core/errors/printable';

/** The output of the command: a stream, or a list in a test. */
export interface TextSink {
  /** Takes the next piece of text. */
  write(text: string): unknown;
}

// Tabs and the ends of lines of Windows are in quoted lines of ordinary files; the colours are those of reports.
const HARMLESS = /(\t|\r(?=\n))/;
const HARMLESS_OR_COLOR = /(\t|\r(?=\n)|\u001b\[(?:0|1;3[1346])m)/; // eslint-disable-line no-control-regex

/**
 * A sink for what people read. Names of files, arguments and quoted lines come from others: what a terminal acts upon in
 * them is escaped.
 *
 * @param isColored Whether reports have colours.
 */
export function readable(sink: TextSink, isColored = false): TextSink {
  const kept = isColored ? HARMLESS_OR_COLOR : HARMLESS;
  return {
    write: (text) =>
      sink.write(
        text
          .split(kept)
          .map((part, i) => (i % 2 === 1 ? part : printable(part)))
          .join(''),
      ),
  };
}
