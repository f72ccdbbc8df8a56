import type { KvorumError } from '../../core/errors/error';
import { joinErrors, raise } from '../../core/errors/error';
import { printWarning } from '../../core/errors/warn';
import { APP } from '../codes';
import { withoutTolerated } from '../emergency-output';
import { sortErrors } from '../error-order';
import type { Output } from './ended-runs';
import { rootsOf, settle } from './ended-runs';
import { IgnoredSecrets } from './ignored-secrets';
import type { OutputFolder } from './output-folder';
import { OutputLock } from './output-lock';
import { writeError, Writer } from './writer';

/** Input of `writeOutput`. */
export interface OutputRequest {
  readonly outputs: readonly Output[];
  /** The errors that are known already. */
  readonly errors: readonly KvorumError[];
  /** Whether secrets are written, and not their placeholders. */
  readonly holdsSecrets: boolean;
  /** Creates the writers, which read the folders. */
  readonly plan: () => readonly Writer[];
  /** Prints the warnings of the program. Called when there is no error. */
  readonly warn: () => void;
}

/**
 * Checks and writes all files of a run while holding the lock on its folders.
 *
 * It installs no signal handler. One that delays Ctrl-C would have to stay until the event loop turns, and would not
 * stop a program that keeps working or calls `process.exit`.
 *
 * @returns The folders, with their changes.
 * @throws KvorumError with all errors. Nothing is written in that case.
 */
export function writeOutput(request: OutputRequest): readonly OutputFolder[] {
  if (request.errors.length > 0) throwIfErrors([...request.errors, ...problemsOf(request.plan())]);
  let lock: OutputLock;
  try {
    lock = OutputLock.take(rootsOf(request.outputs));
  } catch (e) {
    // The folder's own problems explain the failure better than the lock error.
    throwIfErrors(problemsOf(request.plan()));
    throw writeError(e);
  }
  try {
    for (const note of settle(request.outputs, lock)) printWarning(`warning ${APP.cutOff.code}: ${note}`);
    return write(request, lock);
  } finally {
    lock.release();
  }
}

function write({ plan, warn, holdsSecrets }: OutputRequest, lock: OutputLock): readonly OutputFolder[] {
  const writers = plan();
  throwIfErrors(problemsOf(writers));
  throwIfErrors(writers.flatMap((writer) => writer.losses()));
  const ignored = new IgnoredSecrets(holdsSecrets ? writers : []);
  throwIfErrors(ignored.errors);
  warn();
  for (const { type, message } of writers.flatMap((writer) => writer.warnings)) {
    printWarning(`warning ${type.code}: ${message}`);
  }
  try {
    // The .gitignore files must exist before any file with a secret does.
    ignored.write(lock);
    Writer.writeAll(writers, lock);
  } catch (e) {
    ignored.revert();
    raise(writeError(e));
  }
  return writers.flatMap(({ folders }) => folders);
}

function problemsOf(writers: readonly Writer[]): KvorumError[] {
  return writers.flatMap((writer) => writer.problems());
}

function throwIfErrors(errors: readonly KvorumError[]): void {
  const fatal = withoutTolerated(errors);
  if (fatal.length > 0) raise(joinErrors(sortErrors(fatal)));
}
