import { readFileSync } from 'node:fs';

import { CHANGES } from '../../changes/codes';
import { Lock } from '../../changes/lock/lock';
import { isSame } from '../../changes/lock/lock-text';
import { KvorumError } from '../../core/errors/error';
import { isOlderRelease, LIBRARY_VERSION } from '../../core/version';

/** What can be used of a lock file. */
export interface SalvagedLock {
  readonly lock: Lock | undefined;
  /** The file's contents, if it is damaged. */
  readonly damaged?: Buffer;
}

/** The groups are our side and theirs. git may show the common ancestor between them. */
const CONFLICT = /^<{7}.*\r?\n([^]*?)(?:^\|{7}[^]*?)?^={7}\r?\n([^]*?)^>{7}.*/gm;

/**
 * Reads a lock that may be damaged. An entry with a merge conflict mixes two states, so it loses its revision, and
 * `kvorum apply` treats it as stale. After other damage no entry is left.
 *
 * @throws KV8502 for the lock of a newer version.
 */
export function salvageLock(path: string): SalvagedLock {
  const whole = unlessDamaged(() => ({ lock: Lock.read(path) }));
  if (whole !== undefined) return whole;
  const damaged = readFileSync(path);
  const sides = ['$1', '$2'].map((side) =>
    unlessDamaged(() => Lock.parse(damaged.toString().replace(CONFLICT, side), path)),
  );
  // Whoever tries to write such a lock is told to update.
  const newer = sides.find(
    (side) => side !== undefined && (side._later.length > 0 || isOlderRelease(LIBRARY_VERSION, side._writer ?? '')),
  );
  if (newer !== undefined) return { lock: newer, damaged };
  let lock = Lock.EMPTY;
  for (const name of new Set(sides.flatMap((side) => side?.clusters ?? []))) {
    const [ours, theirs] = sides.map((side) => side?.cluster(name));
    lock = lock.with(name, { ...(ours ?? theirs)!, ...(!isSame(ours, theirs) && { revision: undefined }) });
  }
  return { lock, damaged };
}

function unlessDamaged<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (e) {
    if (KvorumError.isKvorumError(e) && e.code === CHANGES.badLock.code) return undefined;
    throw e;
  }
}
