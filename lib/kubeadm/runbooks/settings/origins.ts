import { BashFile } from '../../../runbooks/bash-file';
import { RECORD } from '../../facts/paths';
import type { AcceptedSettings } from './accepted';
import { findAccepted } from './accepted';
import source from './origins.sh';
import { UNFINISHED } from './unfinished';

const BASH = new BashFile(source);
const FOLDERS = { record: RECORD, unfinished: UNFINISHED };

/** Functions for a master that tell where its settings come from. They need the variable `accepted_configuration`. */
export function defineOrigins(accepted: AcceptedSettings): string {
  return BASH.lines('define_origins', { ...FOLDERS, find_accepted: findAccepted(accepted) });
}

/** Lines for a master that list the settings which a change may overwrite, or will keep, without a confirmation. */
export function listKnownSettings(accepted: AcceptedSettings): string {
  return BASH.lines('list_known_settings', { ...FOLDERS, define_origins: defineOrigins(accepted) });
}

/**
 * Lines for a master that copy its accepted edits into the new manifests.
 *
 * @param comparison The lines of `defineComparison`.
 */
export function keepAcceptedEdits(accepted: AcceptedSettings, comparison: string): string {
  return BASH.lines('keep_accepted_edits', { define_origins: defineOrigins(accepted), define_comparison: comparison });
}
