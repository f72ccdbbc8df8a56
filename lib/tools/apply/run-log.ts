import { appendFileSync } from 'node:fs';

import { Progress } from '../system/progress';
import type { TextSink } from '../system/text-sink';
import { printableSink } from '../system/text-sink';

const TICK_MS = 1000;

/** Writes what a run does to the screen and to its log file, and keeps a progress line below it on a terminal. */
export class RunLog implements TextSink {
  private readonly out: TextSink;
  /** Whether the last output may be a question. A progress line would overwrite the answer. */
  private mayAsk = false;
  private isShown = false;
  private host = '';

  /** @param hosts The names to look for in the output, for the progress line. */
  public constructor(
    public readonly file: string,
    out: TextSink,
    private readonly hosts: readonly string[],
    private readonly progress = new Progress(),
  ) {
    this.out = printableSink(out);
  }

  public write(text: string): void {
    if (text === '') return;
    this.hideProgress();
    this.out.write(text);
    this.note(text);
    this.mayAsk = !text.endsWith('\n') || text.endsWith(':\n');
    this.host = text.split(/[\s:,()]+/).findLast((word) => this.hosts.includes(word)) ?? this.host;
  }

  /** Writes to the file only. */
  public note(text: string): void {
    appendFileSync(this.file, text, { mode: 0o600 });
  }

  /**
   * Shows the step, the host and the elapsed time while something is running.
   *
   * @param hosts The step's hosts. Without any, the host that the output has named last is shown.
   */
  public async during<T>(step: string, hosts: readonly string[], work: () => Promise<T>): Promise<T> {
    const start = Date.now();
    this.host = hosts.join(' ');
    const ticker = setInterval(() => {
      if (this.mayAsk) return;
      this.isShown = true;
      this.progress.show([step, this.host, elapsedSince(start)].filter((part) => part !== '').join('  '));
    }, TICK_MS);
    try {
      return await work();
    } finally {
      clearInterval(ticker);
      this.hideProgress();
    }
  }

  private hideProgress(): void {
    if (this.isShown) this.progress.show('');
    this.isShown = false;
  }
}

/** The time since a moment, as `42 s` or `3 min 5 s`. */
export function elapsedSince(start: number): string {
  const seconds = Math.round((Date.now() - start) / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
