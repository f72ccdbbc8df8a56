import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import { typeName } from '../../core/errors/format';
import { orRollback } from '../../core/errors/rollback';
import { checkSchema, isUnresolved } from '../../core/schema/check-schema';
import { copyProps } from '../../core/schema/props';
import { integer, object, optional, required, secret, text } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';
import { withoutByteOrderMark } from '../../core/values/saved-text';
import { ExistingObjects } from '../existing-objects';
import { apiVersionOf, OBJECT_NAME } from '../kinds/kind';
import type { SSHCredentialsSpec } from '../kinds/ssh-credentials';
import { SSH_CREDENTIALS } from '../kinds/ssh-credentials';
import type { CredentialsReference } from '../kinds/static-instance';
import type { DeckhouseRelease } from '../release';
import { targetOf } from '../release';
import { SSHCredentials } from '../resources/cluster-objects';
import { reportPersonalKey } from './personal-key';
import { privateKeyProblem, tidyPrivateKey } from './private-key';

/** SSH credentials for machines. */
export interface ISshAccess {
  /** The reference to the credentials, for a StaticInstance. */
  readonly credentialsRef: CredentialsReference;
}

/** Props of `NodeSshAccess`. */
export interface NodeSshAccessProps {
  /** The user. It must be able to become root with sudo. */
  readonly user: string;
  /**
   * The content of the key file, in PEM or OpenSSH format, without a passphrase. It is encoded for you.
   *
   * @default - none; required before 1.72, and later without a password
   */
  readonly privateKey?: SecretValue;
  /**
   * The user's password in plain text. It is encoded if the release requires it. A trailing line break is removed.
   *
   * @default - none: sudo does not ask for a password
   */
  readonly sudoPassword?: SecretValue;
  /**
   * The port of the SSH server, 1 to 65535.
   *
   * @default 22
   */
  readonly port?: number;
  /**
   * Additional arguments of the ssh command.
   *
   * @default - none
   */
  readonly extraArgs?: string;
  /**
   * Name of the SSHCredentials.
   *
   * @default - the construct's id
   */
  readonly name?: string;
  /**
   * The release for which the credentials are written.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

type Checked = Omit<NodeSshAccessProps, 'release' | 'privateKey' | 'sudoPassword'> & {
  readonly privateKey?: SecretValue | string;
  readonly sudoPassword?: SecretValue | string;
};

const PROPS = object<Checked>({
  user: required(text({ pattern: /^\S+$/, form: 'a user name without white space' })),
  privateKey: optional(secret()),
  sudoPassword: optional(secret()),
  port: optional(integer({ min: 1, max: 65535 })),
  extraArgs: optional(text()),
  name: optional(text(OBJECT_NAME)),
});

/**
 * SSH access of the cluster to its static machines: creates SSHCredentials from raw values, which are encoded once and
 * written to the field that the release reads.
 */
export class NodeSshAccess extends Construct implements ISshAccess {
  /**
   * Credentials that exist in the cluster but not in this program.
   *
   * @param scope The cluster that they are in, or a construct in it.
   * @param name Their name.
   */
  public static fromName(scope: Construct, name: string): ISshAccess {
    ExistingObjects.of(scope).addSshCredentials(name);
    return { credentialsRef: { kind: 'SSHCredentials', name } };
  }

  /** The SSHCredentials, for patches. */
  public readonly resource: SSHCredentials;
  /** The reference to the credentials, for a StaticInstance. */
  public readonly credentialsRef: CredentialsReference;

  /**
   * @throws KV12xx for invalid props, KV1202 without a key if the release needs one. The key itself is only checked at
   * synth: KV1103 for its format, and KV1113 for a file ~/.ssh/id_*.
   */
  public constructor(scope: Construct, id: string, props: NodeSshAccessProps) {
    const path = pathOf(scope, id);
    const { release: named, ...given } = copyProps(path, props);
    const release = targetOf(scope, named);
    for (const key of ['privateKey', 'sudoPassword'] as const) rejectLazyValue(path, key, given[key]);
    const problems = checkSchema(PROPS, given, '', release);
    if (problems.length > 0) raise(joinErrors(problems.map((f) => new KvorumError(f.type, path, f.details))));
    super(scope, id);
    const name = given.name ?? id;
    const spec = specOf(given, release);
    this.resource = orRollback(this, () => new SSHCredentials(this, 'Resource', { metadata: { name }, release, spec }));
    this.credentialsRef = { apiVersion: apiVersionOf(SSH_CREDENTIALS, release), kind: 'SSHCredentials', name };
    if (given.privateKey !== undefined) reportPersonalKey(this, secretOf(given.privateKey));
  }
}

/** Rejects a lazy value, which would resolve too late to be encoded. */
function rejectLazyValue(path: string, property: string, value: unknown): void {
  if (!isUnresolved(value)) return;
  raise(
    new KvorumError(CORE.wrongType, path, {
      message: 'the secret is a Lazy value',
      property,
      given: typeName(value),
      allowed: 'a SecretValue, which is read at synth anyway',
    }),
  );
}

function specOf(props: Omit<NodeSshAccessProps, 'release'>, release: DeckhouseRelease): SSHCredentialsSpec {
  const { user, privateKey, sudoPassword, port, extraArgs } = props;
  const password = sudoPassword === undefined ? undefined : withoutLineBreak(secretOf(sudoPassword));
  return {
    user,
    ...(privateKey !== undefined && { privateSSHKey: encodeKey(secretOf(privateKey)) }),
    ...(password !== undefined &&
      (release.has('encodedSudoPassword') ? { sudoPasswordEncoded: password.base64() } : { sudoPassword: password })),
    ...(port !== undefined && { sshPort: port }),
    ...(extraArgs !== undefined && { sshExtraArgs: extraArgs }),
  };
}

/** Removes the trailing line break of a password read from a file. */
export function withoutLineBreak(password: SecretValue): SecretValue {
  return password.transformed('line', (value) => withoutByteOrderMark(value).replace(/\r?\n$/, ''));
}

/**
 * Validates the key before encoding it. Otherwise the error would be about base64, which the user of this construct
 * never sees.
 */
function encodeKey(key: SecretValue): SecretValue {
  return key._tidied(tidyPrivateKey).checked(privateKeyProblem).base64();
}

// Wraps a plain string, which JavaScript callers may pass.
function secretOf(value: SecretValue | string): SecretValue {
  return typeof value === 'string' ? SecretValue.unsafePlainText(value) : value;
}
