import { toPrintable } from '../../core/errors/printable';
import type { TextSink } from './text-sink';

/** After this long without output, a command says what it is waiting for. */
export const MAX_SILENCE_MS = 14_000;

export const CLEAR_LINE = '\r\u001b[K';

/** One line on a terminal that says what a command is doing. Logs and pipes get nothing. */
export class Progress {
  public constructor(private readonly terminal: TextSink = process.stderr) {}

  public get isVisible(): boolean {
    return this.terminal.isTTY === true;
  }

  /** Replaces the line. */
  public show(text: string): void {
    const { columns = 0 } = this.terminal;
    // A line that wraps cannot be erased.
    const width = (columns > 0 ? columns : 80) - 1;
    if (this.isVisible) this.terminal.write(CLEAR_LINE + toPrintable(text).slice(0, width));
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
