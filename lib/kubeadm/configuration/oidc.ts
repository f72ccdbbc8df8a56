import { object, required, text } from '../../core/schema/schema';

/** An OpenID Connect provider whose tokens the API servers accept. */
export interface OidcOptions {
  /** The URL of the issuer, as in the `iss` claim of its tokens. */
  readonly issuerUrl: string;
}

/** The schema of `OidcOptions`. */
export const OIDC = object<OidcOptions>({ issuerUrl: required(text()) });
