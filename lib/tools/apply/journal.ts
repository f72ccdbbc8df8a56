import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';

import { contradicts, describeOwner } from '../../changes/owner';
import type { LockedCluster } from '../project/other-cluster';
import { mastersOf } from '../project/other-cluster';
import { CommandError } from '../system/errors';
import { writeOutput } from '../system/files';

const FORMAT = 1;

type JournalCluster = LockedCluster & { readonly folder: string };

/**
 * What an unfinished run has started and done: the lines `format 1` and `owner LOCK MASTER...`, then `todo ID` or
 * `done ID` for each step. It is removed when a run has finished.
 */
export class Journal {
  private readonly file: string;
  private readonly header: string;
  private readonly states = new Map<string, string>();

  /** @throws CommandError if a newer version of the library has written the file, or a run for another cluster. */
  public constructor(cluster: JournalCluster, command = 'apply') {
    const file = (this.file = journalPath(cluster, command));
    const { masters } = mastersOf(cluster.deployed ?? cluster.wanted);
    this.header = `format ${FORMAT}\n${['owner', lockName(cluster), ...masters].join(' ')}\n`;
    for (const [word = '', id = ''] of readLines(file)) {
      if (word === 'todo' || word === 'done') this.states.set(id, word);
      else if (word === 'format' && Number(id) > FORMAT) {
        throw new CommandError(`${file} was written by a newer version of the library: continue with its \`kvorum\``);
      }
    }
    const other = findOtherJournalOwner(cluster, command);
    if (other !== undefined) {
      throw new CommandError(
        `${cluster.folder} has an unfinished \`kvorum ${command}\` of another cluster, with ${other}. ` +
          `Finish that run with its own program and lock, give each cluster its own output folders, or abandon it by removing ${file}`,
      );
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
    writeOutput(this.file, [this.header, ...[...this.states].map(([id, word]) => `${word} ${id}\n`)].join(''));
  }

  public remove(): void {
    this.states.clear();
    rmSync(this.file, { force: true });
  }
}

/**
 * Describes the masters of a journal's cluster, if that is another one of the same name. Lock and masters must both
 * differ, because the operator may rename the lock, or correct all addresses after a failed creation.
 */
export function findOtherJournalOwner(cluster: JournalCluster, command: string): string | undefined {
  const [, lock, ...masters] = readLines(journalPath(cluster, command)).find(([word]) => word === 'owner') ?? [];
  const owner = { identity: undefined, masters };
  const isOther = lock !== lockName(cluster) && contradicts(owner, mastersOf(cluster.deployed ?? cluster.wanted));
  return isOther ? describeOwner(owner) : undefined;
}

function journalPath({ folder }: JournalCluster, command: string): string {
  return join(folder, `${command}.journal`);
}

/** One word, which stays the same when the project is moved. */
function lockName({ folder, lockPath }: JournalCluster): string {
  return encodeURI(relative(folder, lockPath));
}

function readLines(file: string): readonly (readonly string[])[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines.map((line) => line.split(' '));
}
