/** A file in a cluster's `runbooks` folder. */
export interface RunbookFile {
  /** Its name: `replace-master.sh`, `replace-master.md`, `replace-master.ru.md`. */
  readonly name: string;
  /** Renders its text. */
  readonly text: () => string;
  /**
   * Whether it replaces the file of an unfinished run, which the synth keeps otherwise.
   *
   * @internal
   */
  readonly _takesOver?: boolean;
}
