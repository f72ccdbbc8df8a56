import { YamlError } from './error';

/** The most keys and values in one file, with aliases expanded. Reading that many fits into a heap of 512 MB. */
const MAX_VALUES = 2_000_000;
/** The most text that the aliases of one file may repeat. */
const MAX_ALIAS_BYTES = 16 * 1024 * 1024;

/** A file exceeds one of the limits. */
export class LimitError extends YamlError {}

/** Counts what one file has used of the limits. */
export class ReadLimits {
  /** The bytes that aliases have repeated so far. */
  public aliasBytes = 0;
  private values = 0;

  /** @throws LimitError if there is no room for that many more values. */
  public checkRoom(values: number, offset: number): void {
    if (this.values + values > MAX_VALUES) fail(`the file has more than ${MAX_VALUES} keys and values`, offset);
  }

  /** @throws LimitError if the file now has too many values. */
  public addValues(values: number, offset: number): void {
    this.checkRoom(values, offset);
    this.values += values;
  }

  /** @throws LimitError if aliases now repeat too much text. */
  public addAlias(bytes: number, offset: number): void {
    this.aliasBytes += bytes;
    if (this.aliasBytes > MAX_ALIAS_BYTES)
      fail(`the aliases of the file expand to more than ${MAX_ALIAS_BYTES} bytes`, offset);
  }
}

function fail(message: string, offset: number): never {
  // eslint-disable-next-line @typescript-eslint/only-throw-error -- see throwYamlError
  throw new LimitError(message, offset);
}
