import { exactlyOneOf, instance, list, map, object, optional, required, text } from '../../core/schema/schema';
import { isCertificates } from '../../core/values/certificate';

/** An OpenID Connect provider whose tokens the API servers accept. */
export interface OidcOptions {
  /** The HTTPS URL of the issuer, exactly as in the `iss` claim of its tokens. The masters must be able to reach it. */
  readonly issuerUrl: string;
  /**
   * The client ID that a token must have in its `aud` claim. Set either this or `audiences`.
   *
   * @default - see `audiences`
   */
  readonly clientId?: string;
  /**
   * Several client IDs, of which a token must have at least one.
   *
   * @default - only `clientId`
   */
  readonly audiences?: readonly string[];
  /**
   * The claim with the user name. With `email`, a token whose `email_verified` is false is rejected.
   *
   * @default sub
   */
  readonly usernameClaim?: string;
  /**
   * What is put in front of user names. With an empty string, the provider can name any user of the cluster.
   *
   * @default 'oidc:'
   */
  readonly usernamePrefix?: string;
  /**
   * The claim with the user's groups. A token need not have it.
   *
   * @default groups
   */
  readonly groupsClaim?: string;
  /**
   * What is put in front of group names. With an empty string, the provider can name any group, even `system:masters`.
   *
   * @default 'oidc:'
   */
  readonly groupsPrefix?: string;
  /**
   * Claims that a token must have, with their values: `{ hd: 'example.org' }`.
   *
   * @default - none
   */
  readonly requiredClaims?: Readonly<Record<string, string>>;
  /**
   * The CA of the issuer's certificate, as PEM text.
   *
   * @default - the CAs that the masters trust
   */
  readonly ca?: string;
}

const ISSUER = {
  pattern:
    /^https:\/\/(?:[A-Za-z0-9][A-Za-z0-9.-]*|\[[0-9A-Fa-f:]+\])(?::\d{1,5})?(?:\/(?:[\w.~!$&'()*+,;=:@/-]|%[0-9A-Fa-f]{2})*)?$/,
  form: 'an HTTPS URL without a user, a query or a fragment, for example https://sso.example.org/realms/main',
  maxLength: 2048,
};
const NAME = { pattern: /^\P{Cc}+$/u, form: 'a string that is not empty, without control characters' };
const PREFIX = { pattern: /^\P{Cc}*$/u, form: 'a string without control characters' };

/** The schema of `OidcOptions`. */
export const OIDC = object<OidcOptions>(
  {
    issuerUrl: required(text(ISSUER)),
    clientId: optional(text(NAME)),
    audiences: optional(list(text(NAME), { minItems: 1, unique: true })),
    usernameClaim: optional(text(NAME), { platformDefault: 'sub' }),
    usernamePrefix: optional(text(PREFIX), { platformDefault: 'oidc:' }),
    groupsClaim: optional(text(NAME), { platformDefault: 'groups' }),
    groupsPrefix: optional(text(PREFIX), { platformDefault: 'oidc:' }),
    requiredClaims: optional(map(text(NAME), NAME)),
    ca: optional(instance<string>('the PEM text of certificates, without a private key', isCertificates)),
  },
  [exactlyOneOf('clientId', 'audiences')],
);
