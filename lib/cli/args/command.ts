/** An option of a command. */
export interface Option {
  /** Whether a value follows. */
  readonly type: 'string' | 'boolean';
  /** The one-letter form. */
  readonly short?: string;
  /** Whether it may be given several times. */
  readonly multiple?: boolean;
  /** A word for the value, as help shows it: `VERSION`. */
  readonly value?: string;
  /** The only values that it takes. */
  readonly choices?: readonly string[];
  /** Its meaning, in one line. */
  readonly description: string;
}

/** A command: help, completion, its page and its parser are made of this. */
export interface Command {
  /** The words that follow its name, as help shows them. */
  readonly words: string;
  /** The completions that shells offer for these words: paths, or one of a list. */
  readonly completes?: 'files' | 'folders' | readonly string[];
  /** Its purpose, in one line. */
  readonly summary: string;
  /** More about it. */
  readonly details?: string;
  /** Its options, without `--help`, which all have. */
  readonly options: Readonly<Record<string, Option>>;
  /** Options without an effect that it has always taken. Scripts may name them; help does not. */
  readonly ignored?: Readonly<Record<string, Pick<Option, 'type' | 'short'>>>;
}
