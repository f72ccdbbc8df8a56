/** The variable that tells ssh and the generated scripts to trust the keys of new hosts. */
export const ACCEPT_HOST_KEYS = 'KVORUM_ACCEPT_HOST_KEYS';

const BATCH = ['BatchMode=yes', 'ServerAliveInterval=10', 'ServerAliveCountMax=6'];

/**
 * The command that logs in to a host, up to its address. KVORUM_SSH replaces it, as for the runbooks.
 *
 * @param isBatch Whether ssh must fail instead of asking.
 */
export function sshCommand({ isBatch }: { readonly isBatch: boolean }): readonly string[] {
  const setting = process.env.KVORUM_SSH?.trim() ?? '';
  const usual = ['ConnectTimeout=10', ...(isBatch ? BATCH : [])].flatMap((option) => ['-o', option]);
  const trust = process.env[ACCEPT_HOST_KEYS] === '1' ? ['-o', 'StrictHostKeyChecking=accept-new'] : [];
  return [...(setting === '' ? ['ssh', ...usual] : setting.split(/\s+/)), ...trust];
}
