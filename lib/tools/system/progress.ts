import { toPrintable } from '../../core/errors/printable';
import type { TextSink } from './text-sink';

/** A stream that may be a terminal. */
export interface Terminal extends TextSink {
  readonly isTTY?: boolean;
  readonly columns?: number;
}

const CLEAR_LINE = '\r\u001b[K';

/** One line on a terminal that says what a command is doing. Logs and pipes get nothing. */
export class Progress {
  public constructor(private readonly terminal: Terminal = process.stderr) {}

  /** Replaces the line. */
  public show(text: string): void {
    const { isTTY, columns = 0 } = this.terminal;
    // A line that wraps cannot be erased.
    const width = (columns > 0 ? columns : 80) - 1;
    if (isTTY === true) this.terminal.write(CLEAR_LINE + toPrintable(text).slice(0, width));
  }

  /** Runs a task, and erases the line when it ends. */
  public during<T>(task: () => T): T {
    try {
      return task();
    } finally {
      this.show('');
    }
  }
}
