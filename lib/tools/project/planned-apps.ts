import { relative } from 'node:path';

import { Lock } from '../../changes/lock/lock';
import { CommandError, UsageError } from '../system/errors';
import type { SynthesizedCluster } from './deployed-clusters';
import { recordsBelow } from './deployed-clusters';
import type { AppPlan } from './run-program';

/** The paths of a program's lock and output, as they are passed to commands. */
export interface ProgramPlaces {
  /** The lock. */
  readonly lock: string;
  /** The output folder. */
  readonly output: string;
}

/** The clusters of an app, together with their lock. */
export interface PlannedApp {
  /** The paths of the lock and the output. */
  readonly places: ProgramPlaces;
  /** The lock; undefined when there is none yet. */
  readonly lock: Lock | undefined;
  /** The clusters, as the program describes them. */
  readonly clusters: readonly SynthesizedCluster[];
  /** The steps of the clusters; undefined if the program was not run. */
  readonly steps?: AppPlan['steps'];
  /** Whether the program has compared them with this lock. */
  readonly isOfLock: boolean;
}

/**
 * The apps of a program, each with its own lock.
 *
 * @param given A lock to use instead. If it belongs to some of the apps, the others are omitted.
 * @throws CommandError if no app has a lock.
 */
export function appsOf(apps: readonly AppPlan[], given: string | undefined): readonly PlannedApp[] {
  const compared = apps.flatMap((app): readonly PlannedApp[] => {
    if (app.lock === null) return [];
    const own = relative('.', app.lock);
    const lock = given ?? own;
    const places = { lock, output: app.output };
    return [
      {
        places,
        lock: Lock.read(lock),
        clusters: recordsBelow(app.folder),
        steps: app.steps,
        isOfLock: relative('.', lock) === own,
      },
    ];
  });
  if (compared.length === 0) throw new CommandError('the program compares nothing: its apps have `lock: false`');
  const ofLock = compared.filter(({ isOfLock }) => isOfLock);
  return ofLock.length > 0 ? ofLock : compared;
}

const LONGEST = 24 * 60 * 60;

/**
 * Parses the program's timeout, in seconds.
 *
 * @throws UsageError for an invalid timeout.
 */
export function parseTimeout(timeout: string | undefined, option = '--timeout'): number {
  const seconds = Number(timeout ?? 600);
  if (seconds > 0 && seconds <= LONGEST) return seconds;
  throw new UsageError(`${option} is a number of seconds, not ${JSON.stringify(timeout)}`);
}
