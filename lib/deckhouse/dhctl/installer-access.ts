import { withoutAbsent } from '../../core/schema/fields-at';
import type { SshAccess } from '../../topology/host';
import { withoutLineBreak } from '../nodes/node-ssh-access';
import type { DeckhouseRelease } from '../release';
import type { SSHConfigProps } from '../resources/dhctl-documents';

/**
 * The document by which dhctl logs in to the first master.
 *
 * @returns Nothing when the release cannot do so with what is given: a person then passes dhctl the arguments.
 */
export function sshConfigOf(ssh: SshAccess | undefined, release: DeckhouseRelease): SSHConfigProps | undefined {
  if (ssh === undefined) return undefined;
  const { user, privateKey, port, extraArgs } = ssh;
  // dhctl asks for the password where its file cannot hold it.
  const sudoPassword = release.isAtLeast('1.76') ? ssh.sudoPassword : undefined;
  if (privateKey === undefined && sudoPassword === undefined) return undefined;
  return withoutAbsent({
    sshUser: user,
    sshAgentPrivateKeys: privateKey && [{ key: privateKey }],
    sudoPassword: sudoPassword && withoutLineBreak(sudoPassword),
    sshPort: port,
    sshExtraArgs: extraArgs,
  });
}
