/** An option of a command. */
export interface Option {
  /** Whether a value follows. */
  readonly type: 'string' | 'boolean';
  /** The one-letter form. */
  readonly short?: string;
  /** Whether it may be given several times. */
  readonly multiple?: boolean;
  /** The placeholder for the value in help: `VERSION`. */
  readonly value?: string;
  /** The allowed values. */
  readonly choices?: readonly string[];
  /** Its meaning, in one line. */
  readonly description: string;
}

/** A command definition, from which its help, completion, docs page and parser are generated. */
export interface Command {
  /** Its positional arguments, as help shows them. */
  readonly positionals: string;
  /** The shell completions for these arguments: paths, or a fixed list. */
  readonly completes?: 'files' | 'folders' | readonly string[];
  /** Its purpose, in one line. */
  readonly summary: string;
  /** A longer description. */
  readonly details?: string;
  /** Its options, except `--help`, which every command has. */
  readonly options: Readonly<Record<string, Option>>;
  /** Whether everything after its first positional argument is for another program, options included. */
  readonly forwardsArguments?: boolean;
}
