/** When a command counts as hung, in ms. */
export interface TimeLimits {
  /** The longest time without output. */
  readonly silence: number;
  /** The longest time in all, for a command that hangs but keeps printing. */
  readonly total: number;
}

/** Kills a command that exceeds one of its limits. */
export class Watchdog {
  /** Why the command was killed. Undefined if it was not. */
  public reason: string | undefined;
  private silenceTimer: NodeJS.Timeout | undefined;
  private readonly totalTimer: NodeJS.Timeout;

  public constructor(
    private readonly limits: TimeLimits,
    private readonly kill: () => void,
  ) {
    this.totalTimer = setTimeout(() => this.expire(`still running after ${limits.total / 1000} s`), limits.total);
    this.noteOutput();
  }

  public noteOutput(): void {
    if (this.reason !== undefined) return;
    const { silence } = this.limits;
    clearTimeout(this.silenceTimer);
    this.silenceTimer = setTimeout(() => this.expire(`no output for ${silence / 1000} s`), silence);
  }

  public stop(): void {
    clearTimeout(this.silenceTimer);
    clearTimeout(this.totalTimer);
  }

  /** Kills the command now. */
  public expire(reason: string): void {
    this.reason = reason;
    this.stop();
    this.kill();
  }
}
