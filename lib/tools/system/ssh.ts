import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { SSH_FUNCTIONS } from '../../runbooks/script/ssh';
import { LOGIN_FILE } from '../../topology/login';
import { ROUTES_FILE } from '../../topology/machine-list';
import { CommandError } from './errors';
import source from './ssh.sh';

/** The variable that tells ssh and the generated scripts to trust the keys of new hosts. */
export const ACCEPT_HOST_KEYS = 'KVORUM_ACCEPT_HOST_KEYS';

/** The command that runs the bash script on its standard input as root. */
export const ROOT_SHELL = 'if [ "$(id -u)" = 0 ]; then exec bash -s; else exec sudo -n bash -s; fi';

/** A host to log in to. */
export interface SshTarget {
  /** The cluster's output folder, which has the program's login. */
  readonly folder: string;
  /** An address, or USER@ADDRESS. */
  readonly address: string;
  /** The host's name, if the program does not know its address. */
  readonly name?: string | undefined;
}

/**
 * The command that logs in to a host, including its address.
 *
 * @param isBatch Whether ssh must fail instead of asking.
 */
export function sshCommand(target: SshTarget, { isBatch }: { readonly isBatch: boolean }): readonly string[] {
  return callTransport(target, 'print_command', isBatch ? 'yes' : '')
    .split('\0')
    .slice(0, -1);
}

/** The command that logs in to the jump host that the program's `login` names for a host. Undefined if it names none. */
export function jumpHostCommand(target: SshTarget): readonly string[] | undefined {
  return optionalCommand(target, LOGIN_FILE, 'print_jump_command');
}

/** The command that logs in to a master in a cloud that answers at its public address now. Undefined if none is used. */
export function gatewayCommand(target: SshTarget): readonly string[] | undefined {
  return optionalCommand(target, ROUTES_FILE, 'print_gateway_command');
}

function optionalCommand(target: SshTarget, requiredFile: string, printer: string): readonly string[] | undefined {
  if (!existsSync(join(target.folder, requiredFile))) return undefined;
  const words = callTransport(target, printer).split('\0').slice(0, -1);
  return words.length === 0 ? undefined : words;
}

/** The command that runs the bash script on its standard input as root on a host. Its output omits what the login prints. */
export function rootScriptCommand(target: SshTarget, seconds: number): readonly string[] {
  return ['bash', ...transportArguments(target, ['run_in_time', String(seconds), ROOT_SHELL])];
}

/** Why ssh failed, in one line, given its error output. For a host key, the line ends with the fix. */
export function sshReason(target: SshTarget, errors: string, exitCode = 255): string {
  return callTransport(target, 'print_reason', tailOf(errors), String(exitCode)).trim();
}

/**
 * Whether a failed call of ssh proves that nothing answers at the host's address. A host that hangs, or whose jump host is
 * down, may still be running.
 */
export function isUnreachable(target: SshTarget, errors: string, exitCode: number): boolean {
  return callTransport(target, 'print_reachability', tailOf(errors), String(exitCode)).trim() === 'unreachable';
}

/** Error output that fits into an argument. */
function tailOf(errors: string): string {
  return errors.replaceAll('\0', '').slice(-10_000);
}

/** Commands use the scripts' own bash functions, so that both always log in the same way. */
function transportArguments({ folder, address, name = '' }: SshTarget, call: readonly string[]): readonly string[] {
  return ['-c', `${SSH_FUNCTIONS}\n${source}`, 'kvorum', folder, address, name, ...call];
}

function callTransport(target: SshTarget, ...call: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync('bash', transportArguments(target, call), {
    encoding: 'utf8',
    env: process.env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (status !== 0) throw new CommandError(`SSH access needs bash, which failed: ${error?.message ?? stderr.trim()}`);
  // The routes into a cloud warn if they are out of date.
  process.stderr.write(stderr.match(/^warning: .*\n/gm)?.join('') ?? '');
  return stdout;
}
