import { toPrintable } from '../../core/errors/printable';

/** The output of the command: a stream, or a list in a test. */
export interface TextSink {
  /** Writes the next piece of text. */
  write(text: string): unknown;
}

// Tabs and Windows line endings occur in lines quoted from ordinary files. The colours come from reports.
const HARMLESS = /(\t|\r(?=\n))/;
const HARMLESS_OR_COLOR = /(\t|\r(?=\n)|\u001b\[(?:0|1;3[1346])m)/; // eslint-disable-line no-control-regex

/**
 * A sink for human-readable output. File names, arguments and quoted lines are untrusted, so terminal control
 * characters are escaped.
 *
 * @param isColored Whether reports have colours.
 */
export function printableSink(sink: TextSink, isColored = false): TextSink {
  const kept = isColored ? HARMLESS_OR_COLOR : HARMLESS;
  return {
    write: (text) =>
      sink.write(
        text
          .split(kept)
          .map((part, i) => (i % 2 === 1 ? part : toPrintable(part)))
          .join(''),
      ),
  };
}
