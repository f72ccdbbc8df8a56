import type { Construct } from 'constructs';

import { withValues } from '../../core/output/bash-source';
import { OutputFile } from '../../core/output/output-file';
import { stringAt } from '../../core/schema/fields-at';
import { SecretValue } from '../../core/secrets/secret-value';
import type { HostRole, SshAccess } from '../../topology/host';
import type { NodeGroupBase } from '../nodes/node-group-options';
import { tidyPrivateKey } from '../nodes/private-key';
import source from './host-checks.sh';
import inspectHost from './inspect-host.sh';

/** A static host that the installation turns into a node. */
export interface InstalledHost {
  readonly name: string;
  readonly address: string;
  readonly role: HostRole;
  /** How dhctl or Deckhouse logs in to it. Undefined if the program does not say. */
  readonly ssh: SshAccess | undefined;
  readonly group: NodeGroupBase | undefined;
}

/** The bash functions with which `bootstrap.sh` checks the hosts. */
export const HOST_CHECKS: string = withValues(source, { inspect_host: inspectHost.trimEnd() }).trimEnd();

/** The hosts that `bootstrap.sh` checks before it changes the first. */
export class CheckedHosts {
  /** The file of each private key, relative to the script. */
  private readonly keyFiles = new Map<SecretValue, string>();

  /**
   * Writes the private keys of the hosts, so that the script can try the logins that Deckhouse will use.
   *
   * @param folder The folder of the script.
   * @param hosts The host that dhctl installs comes first.
   */
  public constructor(
    scope: Construct,
    folder: string,
    private readonly hosts: readonly InstalledHost[],
  ) {
    for (const { ssh } of hosts) {
      const key = ssh?.privateKey;
      if (!SecretValue.isSecretValue(key) || this.keyFiles.has(key)) continue;
      const number = this.keyFiles.size + 1;
      this.keyFiles.set(key, `ssh-key-${number}`);
      // OpenSSH rejects a key without its last line break.
      const content = SecretValue.combine([key], ([value = '']) => `${tidyPrivateKey(value).trimEnd()}\n`);
      new OutputFile(scope, `SshKey${number}`, { path: `${folder}/ssh-key-${number}`, mode: 0o600, content });
    }
  }

  /**
   * The lines of the script's array `hosts`.
   *
   * @param defaultRuntime `defaultCRI` of the ClusterConfiguration.
   */
  public lines(defaultRuntime: string | undefined): readonly string[] {
    const groups = new Set(this.hosts.map(({ group }) => group));
    const runtimes = new Map([...groups].map((group) => [group, runtimeOf(group) ?? defaultRuntime]));
    return this.hosts.map(({ name, address, role, ssh, group }) => {
      const runtime = runtimes.get(group) === 'NotManaged' ? 'own' : 'managed';
      const sudo = ssh?.sudoPassword === undefined ? 'no-password' : 'password';
      const key = ssh?.privateKey && this.keyFiles.get(ssh.privateKey);
      return [name, address, role, runtime, sudo, ssh?.port ?? 22, key ?? '-', ssh?.user ?? '-'].join(' ');
    });
  }
}

function runtimeOf(group: NodeGroupBase | undefined): string | undefined {
  return stringAt(group?.resource.toJson(), 'spec', 'cri', 'type');
}
