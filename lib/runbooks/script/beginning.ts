import { BashFile } from '../bash-file';
import { HARMLESS_STEP_IDS } from '../step';
import source from './beginning.sh';

const BASH = new BashFile(source);

/** Code that exits with the given status if bash is too old, and sets the shell options. */
export function requirements(code: number): string {
  return BASH.lines('requirements', { code });
}

/** Code that prints the script's header comment. */
export const HELP = BASH.lines('help');

/** A shell function that checks whether a format is supported. It runs on hosts and on the operator's machine. */
export const IS_KNOWN = BASH.lines('is_known');

/** A shell function that checks whether a journal has an unfinished run. */
export const IS_UNFINISHED = BASH.lines('is_unfinished', { harmless_ids: HARMLESS_STEP_IDS.source });

/** The kubectl on the operator's machine, for a read-only script. */
export const KUBECTL = BASH.lines('kubectl');
