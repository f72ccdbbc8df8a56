import { spawnSync } from 'node:child_process';

import { toPrintable } from '../../core/errors/printable';
import { CommandError } from '../system/errors';
import type { SshTarget } from '../system/ssh';
import { sshCommand, sshReason } from '../system/ssh';
import type { TextSink } from '../system/text-sink';

/** The CA of a cluster and an administrator's certificate and key, each as base64 of PEM. */
export interface AdminCredentials {
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
}

const ADMIN_CONFIG = '/etc/kubernetes/admin.conf';
const MARK = '--- kvorum ---';
const READ = `echo ${MARK}; if [ "$(id -u)" = 0 ]; then cat ${ADMIN_CONFIG}; else sudo -n cat ${ADMIN_CONFIG}; fi`;
// Long enough for a person to confirm a host key, or to type a passphrase.
const TIMEOUT_MS = 300_000;

/**
 * Reads the credentials from the first master that is reachable over SSH.
 *
 * @throws CommandError with each host's reason if none has the credentials.
 */
export function fetchAdminCredentials(hosts: readonly SshTarget[], err: TextSink): AdminCredentials {
  const reasons: string[] = [];
  for (const host of hosts) {
    const result = fetchFrom(host);
    if (typeof result !== 'string') return result;
    reasons.push(`  ${host.address}: ${toPrintable(result)}`);
    // Each dead master takes an SSH timeout. A progress line would run into the prompts of ssh.
    if (err.isTTY === true && host !== hosts.at(-1)) err.write(`Cannot use ${host.address}. Trying the next master.\n`);
  }
  const fix = 'Set another user or a jump host with `login` in the program, or another master with --host.';
  throw new CommandError([`cannot read ${ADMIN_CONFIG} from a master`, ...reasons, fix].join('\n'));
}

/** The credentials, or why there are none. */
function fetchFrom(host: SshTarget): AdminCredentials | string {
  const [command = '', ...options] = sshCommand(host, { isBatch: false });
  const { status, stdout, stderr, error } = spawnSync(command, [...options, READ], {
    encoding: 'utf8',
    env: process.env,
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: TIMEOUT_MS,
  });
  if (error !== undefined) return error.message;
  if (status !== 0) return sshReason(host, stderr) || `${command} exited with ${status}`;
  // A login may print a banner before the file.
  const file = stdout.split(MARK).at(-1)!;
  const field = (name: string): string | undefined =>
    new RegExp(`^[ -]+${name}-data: "?([A-Za-z0-9+/=]+)"?\\s*$`, 'm').exec(file)?.[1];
  const [ca, certificate, key] = ['certificate-authority', 'client-certificate', 'client-key'].map(field);
  if (ca === undefined || certificate === undefined || key === undefined) return 'the file has no embedded certificate';
  return { ca, certificate, key };
}
