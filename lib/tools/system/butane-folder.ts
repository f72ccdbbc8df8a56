import { mkdirSync } from 'node:fs';
import { basename, extname, join } from 'node:path';

import { systemProblem } from '../../machine/butane/local-files';
import { FileError } from './files';

/** Two files whose configs would get the same name in the folder. */
export class NameClashError extends Error {}

/** The folder that the configs of several files are written to: `hosts/node-1.bu` becomes `DIR/node-1.ign`. */
export class ButaneFolder {
  private readonly names: ReadonlyMap<string, string>;

  /**
   * @param folder Its path.
   * @param files All files.
   * @throws NameClashError
   */
  public constructor(
    private readonly folder: string,
    files: readonly string[],
  ) {
    const taken = new Map<string, string>();
    for (const file of files) {
      const name = `${basename(file, extname(file))}.ign`;
      const other = taken.get(name);
      if (other !== undefined)
        throw new NameClashError(`${other} and ${file} would both be written to ${join(folder, name)}`);
      taken.set(name, file);
    }
    this.names = new Map([...taken].map(([name, file]) => [file, name]));
  }

  /** Creates the folder if it is missing. */
  public make(): void {
    try {
      mkdirSync(this.folder, { recursive: true });
    } catch (e) {
      throw new FileError(
        `failed to make the folder ${this.folder}: ${systemProblem('mkdir', this.folder, e).message}`,
      );
    }
  }

  /** Where the config of a file goes. */
  public pathOf(file: string): string {
    return join(this.folder, this.names.get(file) ?? '');
  }
}
