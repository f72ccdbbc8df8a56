import type { Lock } from '../../changes/lock/lock';
import { isOlderRelease, LIBRARY_VERSION } from '../../core/version';
import { CommandError } from '../system/errors';

/** The operator's choice, which `--yes` does not imply. */
export interface DowngradeConsent {
  /** Whether to change a cluster or a lock that a newer release has written. */
  readonly allowsDowngrade: boolean;
}

/** Reads the choice from the options of a command. */
export function downgradeConsent(values: { readonly 'allow-downgrade'?: boolean | undefined }): DowngradeConsent {
  return { allowsDowngrade: values['allow-downgrade'] === true };
}

/**
 * Stops a command that would undo the work of a newer release.
 *
 * @param subject What that release has written, for the message.
 * @param release Undefined if the subject does not exist, or names none.
 * @throws CommandError if the release is newer than this one.
 */
export function rejectNewerRelease(subject: string, release: string | undefined, consent: DowngradeConsent): void {
  if (release !== undefined && isOlderRelease(LIBRARY_VERSION, release))
    reject(`${subject} was written by kvorum ${release}`, consent);
}

/** @throws CommandError if a newer release has written the lock, or it has fields that this release would drop. */
export function rejectNewerLock(lock: Lock | undefined, path: string, consent: DowngradeConsent): void {
  rejectNewerRelease(path, lock?._newestRelease, consent);
  const [first, ...others] = lock?._later ?? [];
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  if (first !== undefined) reject(`a newer kvorum has written ${first}${more} into ${path}`, consent);
}

function reject(reason: string, { allowsDowngrade }: DowngradeConsent): void {
  if (allowsDowngrade) return;
  throw new CommandError(
    `nothing was changed, because ${reason}, and this is kvorum ${LIBRARY_VERSION}. It could undo what the newer release has done.\n` +
      'Pull, run `npm install`, and try again. To go back to this release on purpose, add --allow-downgrade',
  );
}
