import { flag, integer, list, object, oneOf, optional, required, text } from '../../core/schema/schema';

/** Rules for passwords, at `complexityLevel: 'Custom'`. */
export interface CustomPasswordRules {
  /**
   * Minimum length.
   *
   * @default 8
   */
  readonly minLength?: number;
  /**
   * Require special characters.
   *
   * @default false
   */
  readonly specialCharacters?: boolean;
  /**
   * Require digits.
   *
   * @default false
   */
  readonly numbers?: boolean;
  /**
   * Require capital letters.
   *
   * @default false
   */
  readonly capitalized?: boolean;
  /**
   * Reject repeated characters.
   *
   * @default false
   */
  readonly repeatedChars?: boolean;
}

/** How often passwords must be changed. */
export interface PasswordRotation {
  /** Maximum age of a password: days, hours, minutes and seconds, for example `90d`. */
  readonly interval: string;
}

/** A lockout after failed logins. */
export interface PasswordLockout {
  /** Number of failed logins before the lockout. */
  readonly maxAttempts: number;
  /** Duration of the lockout: days, hours, minutes and seconds, for example `15m`. */
  readonly lockDuration: string;
  /**
   * External providers to whose users the lockout also applies. Since 1.77.
   *
   * @default - local users only
   */
  readonly applyToConnectors?: readonly ('LDAP' | 'Crowd')[];
}

/** Rules for the passwords of local users. */
export interface PasswordPolicy {
  /**
   * Required strength. `Custom`: the rules in `custom`, since 1.77.
   *
   * @default 'Fair'
   */
  readonly complexityLevel?: 'None' | 'Low' | 'Fair' | 'Good' | 'Excellent' | 'Custom';
  /**
   * Your own rules. Since 1.77.
   *
   * @default - none
   */
  readonly custom?: CustomPasswordRules;
  /**
   * Number of earlier passwords that cannot be used again.
   *
   * @default 5
   */
  readonly passwordHistoryLimit?: number;
  /**
   * How often passwords must be changed.
   *
   * @default - never
   */
  readonly rotation?: PasswordRotation;
  /**
   * A lockout after failed logins.
   *
   * @default - none
   */
  readonly lockout?: PasswordLockout;
}

/** A second factor for local users. */
export interface StaticUsers2FA {
  /**
   * Whether a code is required.
   *
   * @default false
   */
  readonly enabled?: boolean;
  /**
   * Name that authenticator apps show.
   *
   * @default 'Deckhouse'
   */
  readonly issuerName?: string;
}

const PART = '[1-9][0-9]*';
const SPAN = text({
  pattern: new RegExp(`^(?=\\d)(${PART}d)?(${PART}h)?(${PART}m)?(${PART}s)?$`),
  form: 'days, hours, minutes and seconds, for example 90d or 1h30m',
});

/** The schema of the password policy. */
export const PASSWORD_POLICY = object<PasswordPolicy>({
  complexityLevel: optional(
    oneOf(['None', 'Low', 'Fair', 'Good', 'Excellent', 'Custom'], { Custom: { since: '1.77' } }),
    { platformDefault: 'Fair' },
  ),
  custom: optional(
    object<CustomPasswordRules>({
      minLength: optional(integer({ min: 1 }), { platformDefault: '8' }),
      specialCharacters: optional(flag(), { platformDefault: 'false' }),
      numbers: optional(flag(), { platformDefault: 'false' }),
      capitalized: optional(flag(), { platformDefault: 'false' }),
      repeatedChars: optional(flag(), { platformDefault: 'false' }),
    }),
    { since: '1.77' },
  ),
  passwordHistoryLimit: optional(integer({ min: 0 }), { platformDefault: '5' }),
  rotation: optional(object<PasswordRotation>({ interval: required(SPAN) })),
  lockout: optional(
    object<PasswordLockout>({
      maxAttempts: required(integer()),
      lockDuration: required(SPAN),
      applyToConnectors: optional(list(oneOf(['LDAP', 'Crowd']), { unique: true }), { since: '1.77' }),
    }),
  ),
});

/** The schema of the second factor settings. */
export const STATIC_USERS_2FA = object<StaticUsers2FA>({
  enabled: optional(flag(), { platformDefault: 'false' }),
  issuerName: optional(text(), { platformDefault: 'Deckhouse' }),
});
