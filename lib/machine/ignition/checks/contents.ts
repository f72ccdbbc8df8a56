import { hashProblem } from '../../syntax/hash';
import { headersProblem, httpsProxyWarning, proxyProblem, validateUrl } from '../../syntax/source';
import type { Check, CheckContext } from '../check-context';
import type { ConfigObject } from '../../value';
import { objectOf, objectsOf, stringValueOf } from '../../value';
import type { Path } from '../../report/path';
import * as rules from '../rules';

function addUrlProblem(context: CheckContext, at: Path, source: string): void {
  const { BAD_URL, BAD_SCHEME, BAD_S3_VERSION, BAD_S3_ARN, BAD_DATA_URL } = rules;
  const problem = validateUrl(source, context.version);
  context.addProblem(problem, at, BAD_URL, BAD_SCHEME, BAD_S3_VERSION, BAD_S3_ARN, BAD_DATA_URL);
}

/** Checks a resource: file contents, a certificate or another config. */
export const resource: Check<ConfigObject> = (object, context) => {
  const source = stringValueOf(object, 'source');
  const compression = stringValueOf(object, 'compression');
  if (compression !== undefined && compression !== '' && compression !== 'gzip') {
    context.add(rules.BAD_COMPRESSION, ['compression']);
  }
  const hash = stringValueOf(objectOf(object, 'verification'), 'hash');
  if (hash !== undefined && source === undefined) context.add(rules.HASH_WITHOUT_SOURCE, ['verification', 'hash']);
  // Contents that the library encoded itself are always a valid data URL.
  const isOwn = object.inline !== undefined || object.local !== undefined;
  if (source !== undefined && source !== '' && !isOwn) addUrlProblem(context, ['source'], source);
  if (objectsOf(object, 'http_headers').length === 0) return;
  context.addProblem(headersProblem(source ?? ''), ['http_headers'], rules.BAD_URL, rules.HEADERS_NEED_HTTP);
};

/** Reports a config reference without a source. */
function requireSource(object: ConfigObject, context: CheckContext, at: Path): void {
  const source = stringValueOf(object, 'source');
  if (source === undefined || source === '') context.add(rules.SOURCE_REQUIRED, at);
  else addUrlProblem(context, at, source);
}

/** Checks the configs to merge. */
export const ignitionConfig: Check<ConfigObject> = (object, context) => {
  if (context.spec < 1) return;
  objectsOf(object, 'merge').forEach((entry, i) => requireSource(entry, context, ['merge', i]));
};

/** Checks the certificates that Ignition trusts. */
export const tls: Check<ConfigObject> = (object, context) => {
  if (context.spec < 1) return;
  objectsOf(object, 'certificate_authorities').forEach((entry, i) => {
    requireSource(entry, context, ['certificate_authorities', i]);
  });
};

/** Checks a config reference, in spec 3.0. */
export const configReference: Check<ConfigObject> = (object, context) => {
  const source = stringValueOf(object, 'source');
  if (source !== undefined && source !== '') addUrlProblem(context, ['source'], source);
};

/** Checks a certificate, in spec 3.0. */
export const caReference: Check<ConfigObject> = (object, context) => {
  addUrlProblem(context, ['source'], stringValueOf(object, 'source') ?? '');
};

/** Checks a request header. */
export const httpHeader: Check<ConfigObject> = (object, context) => {
  if ((stringValueOf(object, 'name') ?? '') === '') context.add(rules.EMPTY_HEADER_NAME, ['name']);
  if (stringValueOf(object, 'value') === '') context.add(rules.EMPTY_HEADER_VALUE, ['value']);
};

/** Checks a checksum. */
export const verification: Check<ConfigObject> = (object, context) => {
  const hash = stringValueOf(object, 'hash');
  if (hash === undefined) return;
  const { HASH_MALFORMED, HASH_UNRECOGNIZED, HASH_WRONG_SIZE } = rules;
  context.addProblem(hashProblem(hash, context.version), ['hash'], HASH_MALFORMED, HASH_UNRECOGNIZED, HASH_WRONG_SIZE);
};

/** Checks the proxy settings. */
export const proxy: Check<ConfigObject> = (object, context) => {
  for (const name of ['http_proxy', 'https_proxy']) {
    const value = stringValueOf(object, name);
    if (value === undefined) continue;
    const problem = proxyProblem(value);
    context.addProblem(problem, [name], rules.BAD_URL, rules.BAD_PROXY);
    if (name === 'https_proxy') context.addProblem(httpsProxyWarning(value), [name], rules.PLAIN_PROXY);
  }
};
