import { dataUrlProblem } from './data-url';
import { type IgnitionSpec, isSince } from '../schema/versions';
import { type ParsedUrl, parseUrl, queryValue } from './url';

const INVALID_URL = 'unable to parse url';
const INVALID_SCHEME = 'invalid url scheme';
const INVALID_ARN = 'invalid S3 ARN format';

interface SourceScheme {
  readonly name: string;
  readonly since: IgnitionSpec;
  /** Runs additional checks for URLs of this scheme. */
  readonly problem: (url: ParsedUrl, text: string) => string | undefined;
}

const SCHEMES: readonly SourceScheme[] = [
  { name: 'http', since: '3.0.0', problem: () => undefined },
  { name: 'https', since: '3.0.0', problem: () => undefined },
  { name: 'tftp', since: '3.0.0', problem: () => undefined },
  { name: 's3', since: '3.0.0', problem: versionIdProblem },
  { name: 'data', since: '3.0.0', problem: (_, text) => dataUrlProblem(text) },
  { name: 'gs', since: '3.2.0', problem: () => undefined },
  { name: 'arn', since: '3.4.0', problem: arnProblem },
];

/** Returns Ignition's error message for an invalid resource source. The caller handles an empty source. */
export function validateUrl(source: string, spec: IgnitionSpec): string | undefined {
  const url = parseUrl(source);
  if (url.problem !== undefined) return INVALID_URL;
  const scheme = SCHEMES.find(({ name, since }) => name === url.scheme && isSince(spec, since));
  return scheme === undefined ? INVALID_SCHEME : scheme.problem(url, source);
}

/** Returns Ignition's error message if a resource's source does not allow HTTP headers. */
export function headersProblem(source: string): string | undefined {
  const url = source === '' ? undefined : parseUrl(source);
  if (url === undefined || url.problem !== undefined) return INVALID_URL;
  return isHttp(url) ? undefined : 'cannot use HTTP headers with this source scheme';
}

/** Returns Ignition's error message for an invalid Tang server URL. */
export function tangUrlProblem(text: string): string | undefined {
  const url = parseUrl(text);
  if (url.problem !== undefined) return INVALID_URL;
  return isHttp(url) ? undefined : INVALID_SCHEME;
}

/** Returns Ignition's error message for an invalid proxy URL. */
export function proxyProblem(text: string): string | undefined {
  const url = parseUrl(text);
  if (url.problem !== undefined) return INVALID_URL;
  return isHttp(url) ? undefined : 'proxies must be http(s)';
}

/** Returns Ignition's warning about an HTTPS proxy that is itself reached over plain HTTP. */
export function httpsProxyWarning(text: string): string | undefined {
  const url = parseUrl(text);
  return url.problem === undefined && url.scheme === 'http'
    ? 'insecure plaintext HTTP proxy specified for HTTPS resources'
    : undefined;
}

function isHttp({ scheme }: ParsedUrl): boolean {
  return scheme === 'http' || scheme === 'https';
}

function versionIdProblem({ query }: ParsedUrl): string | undefined {
  return queryValue(query, 'versionId') === '' ? 'invalid S3 object VersionId' : undefined;
}

function arnProblem(url: ParsedUrl): string | undefined {
  // arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE, and the resource itself may hold colons.
  const [, service, , , ...resource] = url.opaque.split(':');
  const keyParts = url.opaque.split('/').length;
  const fewest = resource[0]?.startsWith('accesspoint/') === true ? 3 : 2;
  if (service !== 's3' || resource.length === 0 || keyParts < fewest) return INVALID_ARN;
  return versionIdProblem(url);
}
