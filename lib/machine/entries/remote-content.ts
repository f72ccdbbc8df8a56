import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { FindingDetails } from '../../core/errors/error';
import type { FindingType } from '../../core/errors/finding-type';
import { show } from '../../core/errors/format';
import { hasMark } from '../../core/mark';
import { checkProps } from '../../core/schema/props';
import type { Schema } from '../../core/schema/schema';
import { atMostOneOf, either, instance, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';
import type { ButaneResource } from '../butane/config';
import { FETCHING } from '../codes/fetching';
import { MACHINE } from '../codes/machine';

/** Props of `RemoteContent.of`. */
export interface RemoteContentProps {
  /** A URL with http, https, tftp or s3; `gs` since fcos 1.2.0, `arn` since fcos 1.5.0. */
  readonly url: string;
  /**
   * The SHA-512 of the contents, 128 hexadecimal digits.
   *
   * @default - `sha256`; without either there is a warning, because the file at the URL could change
   */
  readonly sha512?: string;
  /**
   * The SHA-256 of the contents, 64 hexadecimal digits, which most projects publish. Since fcos 1.1.0.
   *
   * @default - `sha512`; without either there is a warning, because the file at the URL could change
   */
  readonly sha256?: string;
  /**
   * How the contents are compressed at the URL.
   *
   * @default - not compressed
   */
  readonly compression?: 'gzip';
  /**
   * Request headers by name, for http and https. Since fcos 1.1.0. Credentials, such as Authorization, must be secrets:
   * then only the owner can read the output of the machine.
   *
   * @default - none
   */
  readonly headers?: Readonly<Record<string, string | SecretValue>>;
}

const HEADER_VALUE = {
  pattern: /^[!-~](?:[ -~]*[!-~])?$/,
  form: 'printable ASCII characters without spaces around them',
  maxLength: 4096,
};
const SECRET: Schema<SecretValue> = instance('a SecretValue, for example SecretValue.fromEnv', (value) =>
  SecretValue.isSecretValue(value),
);

const PROPS = object<RemoteContentProps>(
  {
    url: required(text({ maxLength: 4096 })),
    sha512: optional(text({ pattern: /^[0-9a-f]{128}$/, form: '128 hexadecimal digits in lower case' })),
    sha256: optional(text({ pattern: /^[0-9a-f]{64}$/, form: '64 hexadecimal digits in lower case' })),
    compression: optional(oneOf(['gzip'])),
    headers: optional(
      map(either(text(HEADER_VALUE), SECRET), {
        pattern: /^[!#$%&'*+.^_`|~A-Za-z0-9-]{1,128}$/,
        form: 'the name of an HTTP header, for example X-Node',
      }),
    ),
  },
  [atMostOneOf('sha512', 'sha256')],
);

const REMOTE_CONTENT = Symbol.for('kvorum/RemoteContent');

/** Contents that a machine downloads on its first boot. */
export class RemoteContent {
  /**
   * Contents at a URL. Add their hash, because the file at the URL could change.
   *
   * @throws KV12xx for invalid props, KV5645 for a URL that Ignition does not fetch, KV5648 for headers that cannot be
   * sent.
   */
  public static of(props: RemoteContentProps): RemoteContent {
    const { url, sha512, sha256, compression, headers } = checkProps('', PROPS, props, (given) => [
      ...validateUrl('url', given.url),
      ...validateHeader(given),
    ]);
    const hash = sha512 === undefined ? sha256 && `sha256-${sha256}` : `sha512-${sha512}`;
    const resource = {
      source: url,
      ...(compression && { compression }),
      ...(hash !== undefined && { verification: { hash } }),
    };
    return new RemoteContent(
      resource,
      Object.entries(headers ?? {}).map(([name, value]) => [name, checked(value)]),
    );
  }

  /** Whether `x` is a RemoteContent, including one from another copy of the library. */
  public static isRemoteContent(x: unknown): x is RemoteContent {
    return hasMark(x, REMOTE_CONTENT);
  }

  private constructor(
    /** @internal */
    public readonly _resource: ButaneResource,
    /** @internal */
    public readonly _headers: readonly (readonly [name: string, value: string | SecretValue])[],
  ) {
    Object.defineProperty(this, REMOTE_CONTENT, { value: true });
  }
}

function checked(value: string | SecretValue): string | SecretValue {
  if (typeof value === 'string') return value;
  return value.checked((its) => (HEADER_VALUE.pattern.test(its) ? undefined : HEADER_VALUE.form));
}

const FETCHED = /^(?:https?|tftp|s3|gs|arn):[!-~]+$/;

/** Validates a URL that a machine fetches. */
export function validateUrl(property: string, url: string): readonly Diagnostic[] {
  if (FETCHED.test(url) && !/["<>\\^`{|}]/.test(url)) return [];
  const allowed = 'a URL with http, https, tftp, s3, gs or arn, without blanks';
  return [
    problem(MACHINE.badPointer, property, 'the value is not a URL that Ignition supports', {
      given: show(url),
      allowed,
    }),
  ];
}

// Headers that carry credentials, with which anyone could impersonate the client.
const PROOFS = ['authorization', 'proxy-authorization', 'cookie', 'x-auth-token', 'x-vault-token', 'private-token'];

function validateHeader({ url, headers = {} }: RemoteContentProps): readonly Diagnostic[] {
  const names = Object.keys(headers);
  const problems: Diagnostic[] = [];
  if (names.length > 0 && !/^https?:/.test(url)) {
    const more = { given: show(url), fix: 'leave the headers out, or fetch by https' };
    problems.push(problem(FETCHING.badHeader, 'headers', 'headers are set, but the URL is not http or https', more));
  }
  const lower = names.map((name) => name.toLowerCase());
  names.forEach((name, i) => {
    const at = `headers.${name}`;
    if (lower.indexOf(lower[i]!) < i) problems.push(problem(CORE.duplicateItem, at, 'the header is listed twice'));
    if (typeof headers[name] !== 'string' || !PROOFS.includes(lower[i]!)) return;
    // The value is not shown.
    const fix = 'give a SecretValue, for example SecretValue.fromEnv';
    problems.push(problem(FETCHING.badHeader, at, 'the header is a secret, but is given in plain text', { fix }));
  });
  return problems;
}

/** Returns warnings about fetched contents. */
export function fetchingFindings(
  content: unknown,
  path: string,
): readonly { readonly type: FindingType; readonly details: FindingDetails }[] {
  if (!RemoteContent.isRemoteContent(content)) return [];
  const { _resource: resource, _headers: headers = [] } = content;
  const property = `path ${path}`;
  const findings = [];
  if (resource.verification === undefined) {
    findings.push({ type: FETCHING.unverified, details: { message: `${path} is fetched without a hash`, property } });
  }
  const secret = headers.find(([, value]) => typeof value !== 'string')?.[0];
  if (secret !== undefined && resource.source?.startsWith('http:') === true) {
    const message = `the header ${secret} is sent without encryption to fetch ${path}`;
    findings.push({ type: FETCHING.openSecret, details: { message, property } });
  }
  return findings;
}
