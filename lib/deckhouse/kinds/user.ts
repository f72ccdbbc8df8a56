import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { isUnresolved } from '../../core/schema/check-schema';
import { list, object, optional, required, secret, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import { decodeBase64 } from '../nodes/private-key';
import type { DeckhouseRelease } from '../release';
import type { FieldValues, PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/**
 * The fields of a User.
 *
 * @see https://deckhouse.io/modules/user-authn/cr.html#user
 */
export interface UserSpec {
  /**
   * The e-mail address with which the user logs in. Access rules refer to the user by it. From 1.73 on it must be in
   * lower case.
   */
  readonly email: string;
  /** The bcrypt hash of the password, plain or encoded in base64: `htpasswd -BinC 10 "" | cut -d: -f2`. */
  readonly password: SecretValue | string;
  /**
   * ID of the user. Outdated.
   *
   * @default - the name of the object
   */
  readonly userID?: string;
  /**
   * Names of groups. Outdated, and rejected for a new user: a Group lists its members.
   *
   * @default - none
   */
  readonly groups?: readonly string[];
  /**
   * Time after which the user is deleted: hours and minutes, for example `24h`. It counts from the first time that it
   * is set.
   *
   * @default - never
   */
  readonly ttl?: string;
}

// What Deckhouse's admission policy system-users accepts.
const EMAIL = {
  pattern: /^[\w+.-]+@(?:[\w-]+\.)+[\w-]{2,}$/,
  form: 'an e-mail address of Latin letters, digits and _+.-, with a dot in its domain',
};

export const USER_SPEC = object<UserSpec>({
  email: required(text(EMAIL)),
  password: required(secret(passwordHashProblem)),
  userID: optional(text()),
  groups: optional(list(text({ minLength: 1 }))),
  ttl: optional(
    text({ pattern: /^([0-9]+h([0-9]+m)?|[0-9]+m)$/, form: 'hours and minutes, for example 24h or 1h30m' }),
  ),
});

export const USER: PlatformKind = {
  kind: 'User',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: { spec: required(USER_SPEC) },
  name: OBJECT_NAME,
  validate: validateCapital,
};

function validateCapital(body: FieldValues, _name: string, release: DeckhouseRelease): readonly Diagnostic[] {
  const { email } = (isUnresolved(body.spec) ? {} : body.spec) as Partial<UserSpec>;
  if (typeof email !== 'string' || email === email.toLowerCase() || !release.has('lowercaseEmailCheck')) return [];
  const details = {
    message: 'the email address has capital letters',
    property: 'spec.email',
    given: show(email),
    allowed: email.toLowerCase(),
  };
  return [{ type: CORE.wrongFormat, details }];
}

const BCRYPT = /^\$2[aby]\$\d\d\$[./A-Za-z0-9]{53}$/;

function passwordHashProblem(value: string): string | undefined {
  if (BCRYPT.test(value.trim()) || BCRYPT.test(decodeBase64(value.trim())?.trim() ?? '')) return undefined;
  return 'the bcrypt hash of the password, as it is or in base64, for example by htpasswd -BinC 10 ""';
}
