import { mkdirSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { KvorumError, raise } from '../../core/errors/error';
import { APP } from '../codes';
import { attempt, makeFolder, removeEmpty } from './folders';
import { realPath } from './real-path';
import { RUN_PREFIX, RunName } from './run-name';

/** The folder of a run whose process has ended without removing it. */
export interface EndedRun {
  /** The output folder that it is in. */
  readonly root: string;
  readonly folder: string;
}

/**
 * The right to write to output folders. It is a folder in each of them, named after its run, which also holds what the
 * run has not finished yet.
 *
 * A run makes its folders first and looks for those of others afterwards: of two runs at least one sees the other. Both
 * may; then the older one stays and waits for the younger one to go.
 */
export class OutputLock {
  /** How long a run waits for others before it is refused. Tests shorten it. @internal */
  public static patience = 5000;

  /**
   * Takes the lock of output folders, and makes those that do not exist.
   *
   * @param roots The output folders, as they are shown.
   * @param patience How long to wait for other runs, in milliseconds.
   * @throws KV1549 when another run has not ended by then. Errors of the file system.
   */
  public static take(roots: readonly string[], patience = OutputLock.patience): OutputLock {
    const lock = new OutputLock(roots);
    // Steps are counted: a program may have stopped the clock, as tests do.
    for (let waited = 0; ; waited += STEP) {
      try {
        lock.enter();
        const others = lock.others();
        const running = others.filter(({ run }) => run.hasEnded() !== true);
        const [first] = running;
        if (first === undefined) {
          lock.ended = others.map(({ root, folder }) => ({ root, folder }));
          return lock;
        }
        if (waited >= patience) raise(lockedError(first.root, first.folder, first.run));
        if (running.some(({ run }) => run.text < lock.name.text)) lock.leave();
      } catch (e) {
        lock.release();
        throw e;
      }
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, STEP);
    }
  }

  /** Whether a folder holds that of a run, whichever. */
  public static hasRuns(root: string): boolean {
    return runsIn(resolve(root)).length > 0;
  }

  /** The output folders that were made for the lock, and their parents. */
  public readonly made: string[] = [];
  /** Folders that ended runs have left. */
  public ended: readonly EndedRun[] = [];
  private readonly name = RunName.ofThisThread();
  private readonly roots: readonly string[];
  private readonly entered: string[] = [];
  private isKept = false;

  private constructor(roots: readonly string[]) {
    // Two names of one folder are one folder.
    this.roots = [...new Map(roots.map((root) => [realPath(root), resolve(root)])).values()];
  }

  /** The folder of this run in an output folder. Only its owner can look into it. */
  public folderIn(root: string): string {
    return join(root, this.name.text);
  }

  /** Lets the output folders stay when the lock is released. */
  public keepFolders(): void {
    this.isKept = true;
  }

  /** Gives the lock back, and removes whatever this run has not finished. */
  public release(): void {
    this.leave();
    if (!this.isKept) removeEmpty(this.made);
  }

  private enter(): void {
    for (const root of this.roots) {
      const folder = this.folderIn(root);
      if (this.entered.includes(folder)) continue;
      for (let tries = 0; ; tries++) {
        makeFolder(root, this.made);
        try {
          mkdirSync(folder, OWNER_ONLY);
          break;
        } catch (e) {
          // Another run, which was refused, has just removed the output folder that it had made.
          if ((e as NodeJS.ErrnoException).code !== 'ENOENT' || tries === MOST_TRIES) throw e;
        }
      }
      this.entered.push(folder);
    }
  }

  private leave(): void {
    for (const folder of this.entered) {
      try {
        rmdirSync(folder);
      } catch {
        attempt(() => rmSync(folder, { recursive: true, force: true }));
      }
    }
    this.entered.length = 0;
  }

  private others(): { readonly root: string; readonly folder: string; readonly run: RunName }[] {
    return this.roots.flatMap((root) =>
      runsIn(root)
        .filter(({ text }) => text !== this.name.text)
        .map((run) => ({ root, folder: join(root, run.text), run })),
    );
  }
}

const OWNER_ONLY = 0o700;
const STEP = 20;
const MOST_TRIES = 10;

function runsIn(root: string): RunName[] {
  let names: readonly string[];
  try {
    names = readdirSync(root);
  } catch {
    return []; // It does not exist, or it is the writer's to say what is wrong with it.
  }
  const runs = names.filter((name) => name.startsWith(RUN_PREFIX)).sort();
  return runs.map((name) => RunName.parse(name)).filter((run) => run !== undefined);
}

function lockedError(root: string, folder: string, run: RunName): KvorumError {
  const message = `another synth writes to ${root}: ${run.describe()}`;
  const fix =
    run.hasEnded() === undefined
      ? `let it end; it runs elsewhere, so that nobody here can see whether it still does: if it does not, remove ${folder}`
      : 'let it end, and run the program again';
  return new KvorumError(APP.locked, undefined, { message, fix });
}
