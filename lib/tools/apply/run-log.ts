import { appendFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';

import type { TerminalStyle } from '../../core/terminal/style';
import { paint, styleOf } from '../../core/terminal/style';
import { MAX_SILENCE_MS, Progress } from '../system/progress';
import type { TextSink } from '../system/text-sink';
import { printableSink } from '../system/text-sink';

const TICK_MS = 1000;

/** Writes what a run does to the screen and to its log file, and keeps a progress line below it on a terminal. */
export class RunLog implements TextSink {
  public readonly style: TerminalStyle;
  private readonly out: TextSink;
  private readonly warnings = new Set<string>();
  /** Whether the last output may be a question. A progress line would overwrite the answer. */
  private mayAsk = false;
  private isShown = false;
  private isWaiting = false;
  private host = '';
  private lastOutput = Date.now();

  /** @param hosts The names to look for in the output, for the progress line. */
  public constructor(
    public readonly file: string,
    out: TextSink,
    private readonly hosts: readonly string[],
    private readonly progress = new Progress(),
  ) {
    this.out = printableSink(out);
    this.style = styleOf(out);
  }

  public write(text: string): void {
    if (text === '') return;
    this.hideProgress();
    this.out.write(text.replace(/^warning: (.*)\n/gm, (_, message: string) => this.formatNewWarning(message)));
    this.lastOutput = Date.now();
    this.note(text);
    this.mayAsk = !text.endsWith('\n') || text.endsWith(':\n');
    this.host = text.split(/[\s:,()]+/).findLast((word) => this.hosts.includes(word)) ?? this.host;
  }

  /** Writes to the file only. */
  public note(text: string): void {
    appendFileSync(this.file, stripVTControlCharacters(text), { mode: 0o600 });
  }

  /**
   * Shows the step, the host and the elapsed time while something is running. Without a terminal, that is a line after
   * each long silence. Of nested calls, the outer one is shown.
   *
   * @param hosts The step's hosts. Without any, the host that the output has named last is shown.
   */
  public async during<T>(step: string, hosts: readonly string[], work: () => Promise<T>): Promise<T> {
    if (this.isWaiting) return work();
    this.isWaiting = true;
    const start = Date.now();
    this.host = hosts.join(' ');
    const ticker = setInterval(() => {
      if (!this.mayAsk)
        this.showProgress([step, this.host, elapsedSince(start)].filter((part) => part !== '').join('  '));
    }, TICK_MS);
    try {
      return await work();
    } finally {
      clearInterval(ticker);
      this.isWaiting = false;
      this.hideProgress();
    }
  }

  /** A run starts some scripts several times, and each would repeat its warnings. */
  private formatNewWarning(message: string): string {
    if (this.warnings.has(message)) return '';
    this.warnings.add(message);
    return `${paint('warning:', 'yellow', this.style)} ${message}\n`;
  }

  private showProgress(text: string): void {
    if (this.progress.isVisible) {
      this.isShown = true;
      this.progress.show(text);
    } else if (Date.now() - this.lastOutput >= MAX_SILENCE_MS) {
      this.lastOutput = Date.now();
      this.out.write(`In progress: ${text}\n`);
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
