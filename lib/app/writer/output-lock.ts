import { mkdirSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { KvorumError, raise } from '../../core/errors/error';
import { APP } from '../codes';
import { ignoreErrors, makeFolder, removeEmpty } from './folders';
import { realPath } from './real-path';
import { RUN_PREFIX, RunName } from './run-name';

/** The folder of a run whose process exited without removing it. */
export interface EndedRun {
  /** The output folder that it is in. */
  readonly root: string;
  readonly folder: string;
}

/**
 * An exclusive lock on output folders. It is a subfolder in each of them, named after the run, which also holds the
 * run's unfinished files.
 *
 * A run creates its subfolders first and then looks for those of other runs, so at least one of two runs sees the
 * other. If both do, the older run stays and waits for the younger one to leave.
 */
export class OutputLock {
  /**
   * How long a run waits for other runs before it fails. Tests shorten it.
   * @internal
   */
  public static patience = 5000;

  /**
   * Locks output folders, and creates those that do not exist.
   *
   * @param roots The display paths of the output folders.
   * @param patience How long to wait for other runs, in milliseconds.
   * @throws KV1549 if another run has not finished by then, and file system errors.
   */
  public static take(roots: readonly string[], patience = OutputLock.patience): OutputLock {
    const lock = new OutputLock(roots);
    // Counts steps instead of reading the clock, which a program may have frozen, as tests do.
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

  /** Whether a folder contains the subfolder of any run. */
  public static hasRuns(root: string): boolean {
    return runsIn(resolve(root)).length > 0;
  }

  /** The output folders and parents that were created for the lock. */
  public readonly made: string[] = [];
  /** The folders that dead runs have left behind. */
  public ended: readonly EndedRun[] = [];
  private readonly name = RunName.ofThisThread();
  private readonly roots: readonly string[];
  private readonly entered: string[] = [];
  private isKept = false;

  private constructor(roots: readonly string[]) {
    // Two paths to the same folder count once.
    this.roots = [...new Map(roots.map((root) => [realPath(root), resolve(root)])).values()];
  }

  /** This run's subfolder in an output folder. Only its owner can read it. */
  public folderIn(root: string): string {
    return join(root, this.name.text);
  }

  /** Keeps the output folders when the lock is released. */
  public keepFolders(): void {
    this.isKept = true;
  }

  /** Releases the lock, and removes this run's unfinished files. */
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
          // Another run failed to get the lock, and has just removed the output folder that it had created.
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
        ignoreErrors(() => rmSync(folder, { recursive: true, force: true }));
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
      ? `wait until it finishes; it is on another host or in another container, so its state is unknown: if it is no longer running, remove ${folder}`
      : 'wait until it finishes, and run the program again';
  return new KvorumError(APP.locked, undefined, { message, fix });
}
