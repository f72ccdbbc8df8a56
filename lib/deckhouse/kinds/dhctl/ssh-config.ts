import { CORE } from '../../../core/errors/codes';
import type { Diagnostic } from '../../../core/errors/diagnostic';
import { SSH_HOST_PATTERN, USER_NAME_PATTERN } from '../../../core/schema/patterns';
import type { FieldsOf } from '../../../core/schema/schema';
import { flag, integer, list, object, optional, required, secret, text } from '../../../core/schema/schema';
import type { SecretValue } from '../../../core/secrets/secret-value';
import { privateKeyProblem, tidyPrivateKey } from '../../nodes/private-key';
import type { DeckhouseRelease } from '../../release';
import type { FieldValues, KindTable } from '../kind';

/** A private key for dhctl. */
export interface SSHAgentPrivateKey {
  /** The content of the key file, in PEM or OpenSSH format. A key with a passphrase also needs `passphrase`. */
  readonly key: SecretValue | string;
  /**
   * The passphrase of the key.
   *
   * @default - none
   */
  readonly passphrase?: SecretValue | string;
}

/** The fields of an SSHConfig. */
export interface SSHConfigFields {
  /** The user. It must be able to become root with sudo. */
  readonly sshUser: string;
  /**
   * The private keys.
   *
   * @default - none; required before 1.76, and later without a password
   */
  readonly sshAgentPrivateKeys?: readonly SSHAgentPrivateKey[];
  /**
   * The port of the SSH server.
   *
   * @default 22
   */
  readonly sshPort?: number;
  /**
   * Additional arguments of the ssh command.
   *
   * @default - none
   */
  readonly sshExtraArgs?: string;
  /**
   * A bastion host through which dhctl reaches the others.
   *
   * @default - none
   */
  readonly sshBastionHost?: string;
  /**
   * SSH port of the bastion host.
   *
   * @default 22
   */
  readonly sshBastionPort?: number;
  /**
   * User on the bastion host.
   *
   * @default - the same as on the other hosts
   */
  readonly sshBastionUser?: string;
  /**
   * Password of the user on the bastion host. Since 1.76.
   *
   * @default - none
   */
  readonly sshBastionPassword?: SecretValue | string;
  /**
   * Password of the user, for sudo. Since 1.76.
   *
   * @default - none
   */
  readonly sudoPassword?: SecretValue | string;
  /**
   * Use the ssh command.
   *
   * Since 1.76.
   *
   * @default - dhctl's choice
   */
  readonly legacyMode?: boolean;
  /**
   * Use dhctl's own SSH client.
   *
   * Since 1.76.
   *
   * @default - dhctl's choice
   */
  readonly modernMode?: boolean;
}

/** The fields of an SSHHost. */
export interface SSHHostFields {
  /** Address or name of the host. */
  readonly host: string;
}

const PORT = integer({ min: 1, max: 65535 });

const USER = text(USER_NAME_PATTERN);
const HOST = text(SSH_HOST_PATTERN);

export const SSH_CONFIG_FIELDS: FieldsOf<SSHConfigFields> = {
  sshUser: required(USER),
  sshAgentPrivateKeys: optional(
    list(
      object<SSHAgentPrivateKey>({
        key: required(secret(agentKeyProblem, tidyPrivateKey)),
        passphrase: optional(secret()),
      }),
      {
        minItems: 1,
      },
    ),
  ),
  sshPort: optional(PORT, { platformDefault: '22' }),
  sshExtraArgs: optional(text()),
  sshBastionHost: optional(HOST),
  sshBastionPort: optional(PORT, { platformDefault: '22' }),
  sshBastionUser: optional(USER),
  // The next four are in the schema of 1.76 and not in that of 1.66; it is not known which release added them.
  sshBastionPassword: optional(secret(), { since: '1.76' }),
  sudoPassword: optional(secret(), { since: '1.76' }),
  legacyMode: optional(flag(), { since: '1.76' }),
  modernMode: optional(flag(), { since: '1.76' }),
};

export const SSH_CONFIG: KindTable = {
  kind: 'SSHConfig',
  apiVersions: [{ since: '1.66', apiVersion: 'dhctl.deckhouse.io/v1' }],
  fields: SSH_CONFIG_FIELDS,
  validate: missingKey,
};

export const SSH_HOST_FIELDS: FieldsOf<SSHHostFields> = { host: required(HOST) };

export const SSH_HOST: KindTable = {
  kind: 'SSHHost',
  apiVersions: [{ since: '1.66', apiVersion: 'dhctl.deckhouse.io/v1' }],
  fields: SSH_HOST_FIELDS,
};

function agentKeyProblem(value: string, { passphrase }: Readonly<Record<string, unknown>>): string | undefined {
  const problem = privateKeyProblem(value);
  // Only dhctl can check whether a passphrase matches its key.
  return passphrase !== undefined && passphrase !== null && problem?.includes('encrypted') === true
    ? undefined
    : problem;
}

function missingKey(
  { sshAgentPrivateKeys, sudoPassword }: FieldValues,
  _name: string,
  release: DeckhouseRelease,
): readonly Diagnostic[] {
  const given = (value: unknown): boolean => value !== undefined && value !== null;
  if (given(sshAgentPrivateKeys) || (release.has('sudoPasswordInSshConfig') && given(sudoPassword))) return [];
  const details = {
    message: 'a private key is missing',
    property: 'sshAgentPrivateKeys',
    fix: 'add sshAgentPrivateKeys',
  };
  return [{ type: CORE.requiredField, details }];
}
