import { BashSource } from '../../core/output/bash-source';
import copyList from './copy-list.sh';
import owner from './owner.sh';

const BASH = new BashSource(`${owner}\n${copyList}`);

/** The definitions of shell functions that find the owners of off-cluster copies, and choose a copy. */
export function copyFunctions(...names: readonly string[]): string {
  return names.map((name) => BASH.definition(name)).join('\n');
}

/** Defines `choose_copy`, and the functions that it calls. */
export const CHOOSE_COPY = copyFunctions('read_owner_file', 'newest_copies', 'fitting_copies', 'choose_copy');
