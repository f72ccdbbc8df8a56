import { BashFile } from '../../../runbooks/bash-file';
import type { MasterFolders } from './list';
import { listFunctions } from './list';
import source from './status.sh';

const BASH = new BashFile(source);

/** The part of `status.sh` that lists a master's extra files. */
export function askForExtraFiles(folders: MasterFolders): string {
  return BASH.lines('ask', { list: listFunctions(folders) });
}

/** The part of `status.sh` that reports the masters that lack one. */
export const CHECK_EXTRA_FILES = BASH.lines('verdict');
