import { BashSource } from '../../core/output/bash-source';
import source from './shell-functions.sh';

const BASH = new BashSource(source);

/** Defines `number`, which reads a number from etcd's JSON. */
export const NUMBER = BASH.definition('number');

/** Defines `ask` and `live`, which send requests to etcd members. */
export const ASK = `${BASH.definition('ask')}\n${BASH.definition('live')}`;

/**
 * Assembles a script that exits at the first command that fails.
 *
 * @param program The name that its error messages start with.
 * @param functions The function definitions that it needs, in addition to `fail`.
 */
export function buildShellScript(program: string, functions: readonly string[], body: string): string {
  return ['set -eu', 'umask 077', BASH.definition('fail', { program }), ...functions, body, ''].join('\n');
}
