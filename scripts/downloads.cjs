// Checks that the addresses in docs/contributing/downloads.md exist, and reports newer patch releases. It needs a network, and downloads no content.
//   node scripts/downloads.cjs [PAGE]
/* global AbortSignal, fetch, URLSearchParams */
const { readFileSync } = require('node:fs');
const { join } = require('node:path');

const PAGE = join(__dirname, '../docs/contributing/downloads.md');
const TIMEOUT_MS = 30_000;
const IMAGE = /^([^/]+)\/([^:]+):([\w.-]+)$/;
const VERSION = /(\d+\.\d+\.)(\d+)/;
/** Projects skip patch numbers, so the search ends only after this many are missing in a row. */
const MISSING_PATCHES = 3;
const MANIFEST_TYPES = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
];

/** The rows of the table. An address is a code span in the second column, with alternatives in braces as in bash. */
function readRows(page = PAGE) {
  const lines = readFileSync(page, 'utf8').match(/^\|.*/gm) ?? [];
  return lines.slice(2).map((line) => {
    const [, name, cell = '', source = ''] = line.split('|').map((text) => text.trim());
    return { name, source, addresses: [...cell.matchAll(/`([^`]+)`/g)].flatMap(([, span]) => expandBraces(span)) };
  });
}

function expandBraces(text) {
  const [, before, alternatives, after] = /^([^{]*)\{([^}]*)\}(.*)$/.exec(text) ?? [];
  return before === undefined ? [text] : alternatives.split(',').flatMap((one) => expandBraces(before + one + after));
}

/** A GET whose body is dropped, because some servers and signed redirects reject HEAD. */
async function request(url, headers = {}) {
  const response = await fetch(url, { headers, signal: AbortSignal.timeout(TIMEOUT_MS) });
  await response.body?.cancel();
  return response;
}

/** Requests an image's manifest, with an anonymous token if the registry asks for one. */
async function requestManifest(image) {
  const [, registry, repository, tag] = IMAGE.exec(image);
  // Like container runtimes, it uses plain HTTP on loopback.
  const scheme = registry.startsWith('127.0.0.1:') ? 'http' : 'https';
  const server = registry === 'docker.io' ? 'registry-1.docker.io' : registry;
  const url = `${scheme}://${server}/v2/${repository}/manifests/${tag}`;
  const accept = MANIFEST_TYPES.join(', ');
  const response = await request(url, { accept });
  const challenge = response.headers.get('www-authenticate') ?? '';
  const { realm, ...query } = Object.fromEntries([...challenge.matchAll(/(\w+)="([^"]*)"/g)].map((m) => m.slice(1)));
  if (response.status !== 401 || !/^Bearer /i.test(challenge)) return response;
  const parameters = new URLSearchParams({ ...query, scope: `repository:${repository}:pull` });
  const login = await fetch(`${realm}?${parameters}`, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!login.ok) return login;
  const { token, access_token: accessToken } = await login.json();
  return request(url, { accept, authorization: `Bearer ${token ?? accessToken}` });
}

/** The first word of an address's line in the output, and the reason for a failure. */
async function check(address) {
  const isUrl = /^https?:\/\//.test(address);
  if (!isUrl && !IMAGE.test(address)) return ['skip', 'it is neither a URL nor an image'];
  try {
    const { ok, status } = await (isUrl ? request(address) : requestManifest(address));
    return ok ? ['ok'] : ['FAIL', `HTTP status ${status}`];
  } catch (error) {
    return ['FAIL', error.cause?.code ?? error.message];
  }
}

/** The first version after an address's host name. */
function versionIn(address) {
  return VERSION.exec(address.replace(/^(?:https?:\/\/)?[^/]*/, ''))?.[0];
}

/** The newest patch release for which the address exists. Undefined if that is `version`. */
async function findNewerPatch(address, version) {
  const [, series, patch] = VERSION.exec(version);
  let newest = Number(patch);
  for (let next = newest + 1; next <= newest + MISSING_PATCHES; next++) {
    const [result] = await check(address.replaceAll(version, series + next));
    if (result === 'ok') newest = next;
  }
  return newest === Number(patch) ? undefined : series + newest;
}

async function main(page) {
  const rows = readRows(page);
  if (rows.every(({ addresses }) => addresses.length === 0)) throw new Error(`${page} has no addresses`);
  for (const { name, addresses } of rows) {
    const probed = new Set([undefined]);
    for (const address of addresses) {
      const [result, reason] = await check(address);
      console.log(`${result.padEnd(4)} ${address}${reason === undefined ? '' : `: ${reason}`}`);
      if (result === 'FAIL') process.exitCode = 1;
      const version = versionIn(address);
      if (result !== 'ok' || probed.has(version)) continue;
      probed.add(version);
      const newer = await findNewerPatch(address, version);
      if (newer !== undefined) console.log(`OLD  ${name} ${version}: the newest patch release is ${newer}`);
    }
  }
}

module.exports = { readRows };

if (require.main === module) void main(process.argv[2] ?? PAGE);
