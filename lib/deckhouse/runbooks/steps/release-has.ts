import type { ReleaseFeature } from '../../release-features';
import { FIRST_RELEASES } from '../../release-features';
import source from './release-has.sh';

/** The bash function `release_has`, for a version that is known only when a script runs. */
export const RELEASE_HAS = source.trimEnd();

/** The arguments with which `release_has` asks for a feature. */
export function featureArguments(feature: ReleaseFeature): string {
  return FIRST_RELEASES[feature].join(' ');
}
