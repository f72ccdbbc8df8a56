import { BashSource } from '../../core/output/bash-source';
import { buildShellScript } from '../jobs/shell-functions';
import source from './restore.sh';

/** The script that a container runs before the restore. */
export type RestoreStep = 'check' | 'unpack';

const BASH = new BashSource(source);

/** The functions that each step calls. */
const FUNCTIONS: Readonly<Record<RestoreStep, readonly string[]>> = {
  check: [],
  unpack: ['part', 'names', 'databases'],
};

/** The script of a step. */
export function restoreScript(step: RestoreStep): string {
  const functions = FUNCTIONS[step].map((name) => BASH.definition(name));
  return buildShellScript('etcd-restore', functions, BASH.body(step));
}
