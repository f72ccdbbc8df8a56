import { toPrintable } from '../../core/errors/printable';
import type { MaybeTerminal } from '../../core/terminal/style';
import { styleOf } from '../../core/terminal/style';

/** The output of the command: a stream, or a list in a test. */
export interface TextSink extends MaybeTerminal {
  /** Writes the next piece of text. */
  write(text: string): unknown;
}

// Tabs and Windows line endings occur in lines quoted from ordinary files. These colors cannot hide or overwrite anything.
const HARMLESS = /(\t|\r(?=\n))/;
const HARMLESS_OR_COLOR = /(\t|\r(?=\n)|\u001b\[(?:[01]|1;3[1-46])m)/; // eslint-disable-line no-control-regex

/**
 * A sink for human-readable output. File names, arguments and quoted lines are untrusted, so terminal control
 * characters are escaped.
 *
 * @param isColored Whether colors pass.
 */
export function printableSink(sink: TextSink, isColored = styleOf(sink).hasColor): TextSink {
  const kept = isColored ? HARMLESS_OR_COLOR : HARMLESS;
  return {
    isTTY: sink.isTTY,
    columns: sink.columns,
    write: (text) =>
      sink.write(
        text
          .split(kept)
          .map((part, i) => (i % 2 === 1 ? part : toPrintable(part)))
          .join(''),
      ),
  };
}
