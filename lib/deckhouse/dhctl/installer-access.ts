import { withoutAbsent } from '../../core/schema/fields-at';
import type { SshAccess } from '../../topology/host';
import { withoutLineBreak } from '../nodes/node-ssh-access';
import type { DeckhouseRelease } from '../release';
import type { SSHConfigProps } from '../resources/dhctl-documents';

/**
 * The SSHConfig that dhctl uses to log in to the first master.
 *
 * @returns Undefined if the release cannot log in with the given credentials. The operator then passes arguments to
 * dhctl.
 */
export function sshConfigOf(ssh: SshAccess | undefined, release: DeckhouseRelease): SSHConfigProps | undefined {
  if (ssh === undefined) return undefined;
  const { user, privateKey, port, extraArgs } = ssh;
  // dhctl prompts for the password in releases whose file has no field for it.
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
