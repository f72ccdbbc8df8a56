import { YamlError } from './error';

/** The most keys and values in all files, with aliases expanded. Reading that many fits into a heap of 512 MB. */
const MAX_VALUES = 2_000_000;
/** The most text that the aliases of all files may repeat. */
const MAX_ALIAS_BYTES = 16 * 1024 * 1024;
/** The most characters in all files. */
const MAX_CHARACTERS = 64 * 1024 * 1024;

/** The input exceeds one of the limits. */
export class LimitError extends YamlError {}

/** Counts what the files of one input have used of the limits. */
export class ReadLimits {
  /** The bytes that aliases have repeated so far. */
  public aliasBytes = 0;
  private values = 0;
  private characters = 0;

  /** A counter for the next file, which starts at these counts. It can be dropped together with that file. */
  public copy(): ReadLimits {
    return Object.assign(new ReadLimits(), this);
  }

  /** @throws LimitError if there is no room for that many more values. */
  public checkRoom(values: number, offset: number): void {
    if (this.values + values > MAX_VALUES) fail(`the input has more than ${MAX_VALUES} keys and values`, offset);
  }

  /** @throws LimitError if the input now has too many values. */
  public addValues(values: number, offset: number): void {
    this.checkRoom(values, offset);
    this.values += values;
  }

  /** @throws LimitError if the input now has too much text. */
  public addText({ length }: string): void {
    this.characters += length;
    if (this.characters > MAX_CHARACTERS) fail(`the input has more than ${MAX_CHARACTERS} characters`, 0);
  }

  /** @throws LimitError if aliases now repeat too much text. */
  public addAlias(bytes: number, offset: number): void {
    this.aliasBytes += bytes;
    if (this.aliasBytes > MAX_ALIAS_BYTES)
      fail(`the aliases of the input expand to more than ${MAX_ALIAS_BYTES} bytes`, offset);
  }
}

function fail(message: string, offset: number): never {
  // eslint-disable-next-line @typescript-eslint/only-throw-error -- see throwYamlError
  throw new LimitError(message, offset);
}
