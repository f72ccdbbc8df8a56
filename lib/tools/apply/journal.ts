import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { CommandError } from '../system/errors';
import { writeOutput } from '../system/files';

const FORMAT = 1;

/**
 * What an unfinished run has started and done: the line `format 1`, then `todo ID` or `done ID` for each step. It is
 * removed when a run has finished.
 */
export class Journal {
  private readonly file: string;
  private readonly states = new Map<string, string>();

  /** @throws CommandError if a newer version of the library has written the file. */
  public constructor(folder: string, command = 'apply') {
    const file = (this.file = join(folder, `${command}.journal`));
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
    for (const [word = '', id = ''] of lines.map((line) => line.split(' '))) {
      if (word === 'todo' || word === 'done') this.states.set(id, word);
      else if (word === 'format' && Number(id) > FORMAT) {
        throw new CommandError(`${file} was written by a newer version of the library: continue with its \`kvorum\``);
      }
    }
  }

  /** The steps that must run again, even if the program has changed since. */
  public get unfinished(): readonly string[] {
    return [...this.states].flatMap(([id, state]) => (state === 'todo' ? id : []));
  }

  public has(id: string): boolean {
    return this.states.has(id);
  }

  public isDone(id: string): boolean {
    return this.states.get(id) === 'done';
  }

  public set(state: 'todo' | 'done', ...ids: readonly string[]): void {
    for (const id of ids) this.states.set(id, state);
    writeOutput(this.file, [`format ${FORMAT}\n`, ...[...this.states].map(([id, word]) => `${word} ${id}\n`)].join(''));
  }

  public remove(): void {
    this.states.clear();
    rmSync(this.file, { force: true });
  }
}
