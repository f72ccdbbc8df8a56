import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { isUnresolved } from '../../core/schema/check-schema';
import { exactlyOneOf, flag, integer, list, object, optional, required, secret, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import { isAuthorizedKey } from '../nodes/public-key';
import type { DeckhouseRelease } from '../release';
import type { FieldValues, PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/**
 * The fields of a NodeUser.
 *
 * @see https://deckhouse.io/modules/node-manager/cr.html#nodeuser
 */
export interface NodeUserSpec {
  /**
   * User ID, at least 1001. From 1100 on it cannot collide with users that were created by hand. It cannot be changed
   * later.
   */
  readonly uid: number;
  /**
   * A single public key. Outdated: `sshPublicKeys` accepts several.
   *
   * @default - none; one of the two is required
   */
  readonly sshPublicKey?: string;
  /**
   * Public keys with which the user logs in, each a line of an authorized_keys file.
   *
   * @default - none; one of the two is required
   */
  readonly sshPublicKeys?: readonly string[];
  /**
   * Hash of the password for sudo and the console: `openssl passwd -6`.
   *
   * @default - no password; required before 1.71
   */
  readonly passwordHash?: SecretValue | string;
  /**
   * Whether the user can become root with sudo.
   *
   * @default false
   */
  readonly isSudoer?: boolean;
  /**
   * More groups of the operating system, for example `docker`.
   *
   * @default - none
   */
  readonly extraGroups?: readonly string[];
  /**
   * Node groups whose nodes get the user.
   *
   * @default - `['*']`: all
   */
  readonly nodeGroups?: readonly string[];
}

export const NODE_USER_SPEC = object<NodeUserSpec>(
  {
    uid: required(integer({ min: 1001 })),
    sshPublicKey: optional(text({ minLength: 1 })),
    sshPublicKeys: optional(list(text({ minLength: 1 }), { minItems: 1, unique: true })),
    passwordHash: optional(secret(shadowHashProblem)),
    isSudoer: optional(flag(), { platformDefault: 'false' }),
    extraGroups: optional(list(text({ minLength: 1 }), { unique: true })),
    nodeGroups: optional(list(text({ minLength: 1 }), { unique: true })),
  },
  [exactlyOneOf('sshPublicKey', 'sshPublicKeys')],
);

export const NODE_USER: PlatformKind = {
  kind: 'NodeUser',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: { spec: required(NODE_USER_SPEC) },
  name: OBJECT_NAME,
  validate: validateLogin,
};

function validateLogin(body: FieldValues, _name: string, release: DeckhouseRelease): readonly Diagnostic[] {
  if (isUnresolved(body.spec)) return [];
  const { sshPublicKey, sshPublicKeys = [], passwordHash } = body.spec as NodeUserSpec;
  const keys: (readonly [string, unknown])[] = isUnresolved(sshPublicKeys)
    ? []
    : sshPublicKeys.map((key, i) => [`spec.sshPublicKeys[${i}]`, key] as const);
  if (sshPublicKey !== undefined && sshPublicKey !== null) keys.push(['spec.sshPublicKey', sshPublicKey]);
  const problems: Diagnostic[] = keys
    .filter(([, key]) => typeof key === 'string' && !isAuthorizedKey(key))
    .map(([property, key]) => {
      const isPrivate = String(key).includes('PRIVATE KEY');
      const message = isPrivate ? 'the value is the private key' : 'the value is not a public key';
      return {
        type: CORE.wrongFormat,
        details: { message, property, allowed: 'for example ssh-ed25519 AAAA... name' },
      };
    });
  if (!release.has('optionalPasswordHash') && (passwordHash === undefined || passwordHash === null)) {
    const message = 'the field passwordHash is missing, but releases before 1.71 require it';
    problems.push({
      type: CORE.requiredField,
      details: { message, property: 'spec.passwordHash', fix: 'add passwordHash' },
    });
  }
  return problems;
}

function shadowHashProblem(value: string): string | undefined {
  return /^\$[0-9a-z]+\$[!-9;-~]+$/.test(value) ? undefined : 'a hash as in /etc/shadow, made by openssl passwd -6';
}
