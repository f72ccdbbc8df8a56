/** SSH from a lab's network to its stock hosts. The user's own keys, settings and known hosts are never used. */
import { join } from 'node:path';

import { must, run, until } from '../judges/run';
import { judge } from '../judges/shared';
import { write } from './files';
import type { Host } from './host';
import { inNamespace } from './network';
import type { Network } from './network';

const FIRST_LOGIN = ['-l', 'ops', '-o', 'BatchMode=yes', '-o', 'StrictHostKeyChecking=accept-new'];
/** The default of OpenSSH 9.2, sntrup761, takes far more CPU time for a login, and runbooks log in for every command. */
const KEY_EXCHANGE = 'KexAlgorithms curve25519-sha256';

export class Ssh {
  /** The file with the key that the hosts accept for the user `ops`. */
  public readonly publicKey: string;
  /** It has no entry for a new host: the first contact is left to the test. */
  public readonly knownHosts: string;

  /** @param command The path at which to install the `ssh` that uses these settings. */
  public constructor(
    private readonly folder: string,
    private readonly command: string,
    private readonly network: Network,
  ) {
    this.publicKey = join(folder, 'key.pub');
    this.knownHosts = join(folder, 'known_hosts');
  }

  public async setUp(): Promise<void> {
    const { folder } = this;
    this.writeConfig(['User ops', 'BatchMode yes', 'StrictHostKeyChecking accept-new', 'LogLevel ERROR']);
    write(this.knownHosts, '');
    write(this.command, `#!/bin/sh\nexec ${judge('ssh')} -F ${folder}/config "$@"\n`, 0o755);
    await must('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'lab', '-f', join(folder, 'key')]);
  }

  /** From now on, ssh behaves as on a new laptop: it has only the key, knows no user, and asks about new hosts. */
  public useStockSettings(): void {
    this.writeConfig([]);
  }

  /** Makes `ssh NAME` work. */
  public addHost({ name, address }: Host): void {
    write(join(this.folder, 'hosts', name), `Host ${name}\nHostName ${address}\n`);
  }

  public async forgetKey({ address }: Host): Promise<void> {
    await must('ssh-keygen', ['-f', this.knownHosts, '-R', address]);
  }

  /** Logs in once, and confirms the key of a new host. */
  public async trustKey({ address }: Host): Promise<void> {
    await must('ip', inNamespace(this.network.operatorNamespace, this.command, ...FIRST_LOGIN, address, 'true'));
  }

  public async waitForLogin({ name }: Host): Promise<void> {
    const login = [
      this.command,
      ...FIRST_LOGIN,
      '-o',
      'ConnectTimeout=2',
      '-o',
      'UserKnownHostsFile=/dev/null',
      name,
      'true',
    ];
    await until(`${name} accepts a login`, async () => {
      const { code } = await run('ip', inNamespace(this.network.operatorNamespace, ...login));
      // Each attempt takes CPU time from the booting hosts.
      if (code !== 0) await new Promise((resolve) => setTimeout(resolve, 500));
      return code === 0;
    });
  }

  private writeConfig(settings: readonly string[]): void {
    const { folder, knownHosts } = this;
    const files = [`IdentityFile ${folder}/key`, 'IdentitiesOnly yes', `UserKnownHostsFile ${knownHosts}`];
    const lines = [`Include ${folder}/hosts/*`, 'Host *', KEY_EXCHANGE, ...files, ...settings];
    write(join(folder, 'config'), `${lines.join('\n')}\n`);
  }
}
