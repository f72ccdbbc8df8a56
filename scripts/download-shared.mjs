// Downloads the unmodified third-party files that tests read into KVORUM_SHARED, by default ../shared:
//   node scripts/download-shared.mjs [--server URL] [--list FILE]
// A file appears only when it is complete and has its checksum. Existing files are checked, and never replaced.
/* global AbortSignal, fetch */
import { createHash } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

/** @typedef {{ sha256: string, path: string, urls: string[] }} SharedFile */

const NOT_PROVIDED = {
  'deckhouse/v1.66/crds/cluster_authorization_rule.yaml': 'a duplicate key is removed',
  'deckhouse/policies': 'rendered with Helm',
  'yandex/schema.json': 'reduced',
  'yandex/schema-0.174.0.json': 'printed by the provider, and reduced',
};
const PARALLEL_DOWNLOADS = 8;
const TIMEOUT_MS = 60_000;

const root = resolve(fileURLToPath(import.meta.url), '../..');
const upstream = resolve(process.env.KVORUM_SHARED || join(root, '../shared'), 'upstream');

/** @type {(bytes: Buffer) => string} */
const checksumOf = (bytes) => createHash('sha256').update(bytes).digest('hex');

/** @type {(list: string, server: string) => SharedFile[]} */
function readList(list, server) {
  /** @type {string[]} */
  let sources = [];
  return (readFileSync(list, 'utf8').match(/^[^#\r\n].*/gm) ?? []).flatMap((line) => {
    const [, repositories, commit] = /^(\S+) ([0-9a-f]{40})$/.exec(line) ?? [];
    if (repositories !== undefined) {
      sources = repositories.split(',').map((repository) => `${server}/${repository}/${commit}`);
      return [];
    }
    const [, sha256, path, source] = /^ {2}([0-9a-f]{64}) (\S+) (\S+)$/.exec(line) ?? [];
    if (path === undefined || path.includes('..') || sources.length === 0) {
      throw new Error(`${list} has an invalid line: ${line}`);
    }
    return [{ sha256, path, urls: sources.map((base) => `${base}/${source}`) }];
  });
}

/** @type {(file: SharedFile) => Promise<Buffer>} */
async function download({ sha256, urls }) {
  const reasons = [];
  for (const url of urls) {
    try {
      const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
      const bytes = Buffer.from(await response.arrayBuffer());
      if (!response.ok) throw new Error(`HTTP status ${response.status}`);
      if (checksumOf(bytes) !== sha256) throw new Error(`its checksum is ${checksumOf(bytes)}, not ${sha256}`);
      return bytes;
    } catch (error) {
      reasons.push(`${url}: ${error.cause?.message || error.message}`);
    }
  }
  throw new Error(reasons.join('; '));
}

/** @type {(file: SharedFile) => Promise<void>} */
async function provide(file) {
  const target = join(upstream, file.path);
  if (existsSync(target)) {
    if (checksumOf(readFileSync(target)) === file.sha256) return;
    throw new Error('the existing file has another checksum, and was kept. Move it away to download it');
  }
  const bytes = await download(file);
  mkdirSync(dirname(target), { recursive: true });
  // Tests read whole folders, so a killed run must leave nothing next to the target.
  const staging = mkdtempSync(join(upstream, '.download-'));
  try {
    writeFileSync(join(staging, 'file'), bytes, { flush: true });
    // Unlike a rename, a link never replaces a file.
    linkSync(join(staging, 'file'), target);
  } finally {
    rmSync(staging, { recursive: true });
  }
}

/** @type {() => Promise<void>} */
async function main() {
  const { values } = parseArgs({
    options: {
      server: { type: 'string', default: 'https://raw.githubusercontent.com' },
      list: { type: 'string', default: join(root, 'scripts/shared-files.txt') },
    },
  });
  const files = readList(values.list, values.server.replace(/\/$/, ''));
  const queue = files.values();
  /** @type {string[]} */
  const failures = [];
  const work = async () => {
    for (const file of queue) await provide(file).catch((error) => failures.push(`${file.path}: ${error.message}`));
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work));

  console.log(`${files.length - failures.length} of ${files.length} files are in ${upstream}`);
  const missing = Object.entries(NOT_PROVIDED).filter(([path]) => !existsSync(join(upstream, path)));
  if (missing.length > 0) {
    console.log('These cannot be downloaded, so their tests are skipped. See docs/contributing/shared-data.md:');
    for (const [path, reason] of missing) console.log(`  ${path}: ${reason}`);
  }
  if (failures.length > 0) throw new Error(failures.sort().join('\n'));
}

await main().catch((error) => {
  console.error(error.message);
  process.exitCode = 1;
});
