import { createReadStream, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';

import { formatAge } from '../system/age';
import { readOverlapping, readRange } from './read-snapshot';

const GZIP_MAGIC = Buffer.from([0x1f, 0x8b]);
const VERSIONS = {
  Kubernetes: /\/configmaps\/kube-system\/kubeadm-config[^]{0,12000}?kubernetesVersion: "?v?(1\.\d+\.\d+)/g,
  etcd: /clusterVersion(3\.\d+)\./g,
} as const;
/** The first time in a Lease after that of its creation: seconds since 1970, as a protobuf varint. */
// eslint-disable-next-line no-control-regex -- protobuf is binary
const LEASE_TIME = /\x12\x05Lease\x12[^]{0,1024}?"[\x08-\x0c]\x08([\x80-\xff]{4}[\x01-\x0f])\x10/g;

/**
 * Tells the operator how old a snapshot is, and which versions it has. The file may be any that a runbook restores.
 *
 * @param now Milliseconds since 1970.
 */
export async function describeSnapshot(file: string, now: number): Promise<string> {
  const { versions, lastRenewal } = await scan(file);
  // The file's own time is that of its last copy or download.
  const recorded = findRecordedTime(file);
  const time = recorded ?? lastRenewal;
  const verb = recorded === undefined ? 'has data up to' : 'was taken at';
  const age =
    time === undefined
      ? `The age of ${file} is unknown.`
      : `${file} ${verb} ${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC, ${formatAge(now - time)}.`;
  return versions.length === 0 ? age : `${age} It is from ${versions.join(' and ')}.`;
}

/** Old revisions and free pages have earlier values too, so the highest ones count. */
async function scan(file: string): Promise<{ versions: readonly string[]; lastRenewal: number | undefined }> {
  const isCompressed = (await readRange(file, 0, GZIP_MAGIC.length)).equals(GZIP_MAGIC);
  const bytes = createReadStream(file, { highWaterMark: 2 ** 20 });
  const stream = isCompressed ? pipeline(bytes, createGunzip({ chunkSize: 2 ** 20 }), () => undefined) : bytes;
  const highest = new Map<string, string>();
  let lastRenewal: number | undefined;
  try {
    for await (const { text } of readOverlapping(stream)) {
      for (const [program, pattern] of Object.entries(VERSIONS)) {
        for (const [, version = ''] of text.matchAll(pattern)) {
          const isHigher = version.localeCompare(highest.get(program) ?? '', 'en', { numeric: true }) > 0;
          if (isHigher) highest.set(program, version);
        }
      }
      for (const [, varint = ''] of text.matchAll(LEASE_TIME)) {
        const seconds = Buffer.from(varint, 'latin1').reduceRight((sum, byte) => sum * 128 + (byte % 128), 0);
        lastRenewal = Math.max(lastRenewal ?? 0, seconds * 1000);
      }
    }
  } catch {
    // The runbook rejects a damaged archive.
    return { versions: [], lastRenewal: undefined };
  }
  return { versions: [...highest].map((entry) => entry.join(' ')).sort(), lastRenewal };
}

/** A scheduled backup has its time in a manifest, and that of a runbook in its folder's name. */
function findRecordedTime(file: string): number | undefined {
  const folder = dirname(resolve(file));
  if (basename(file) === 'etcd.db') return parseStamp(basename(folder));
  if (basename(file) !== 'snapshot.db') return undefined;
  try {
    return parseStamp((JSON.parse(readFileSync(join(folder, 'manifest.json'), 'utf8')) as { time: string }).time);
  } catch {
    return undefined;
  }
}

function parseStamp(stamp: string): number | undefined {
  const iso = stamp.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)$/, '$1-$2-$3:$4:$5');
  return iso === stamp || Number.isNaN(Date.parse(iso)) ? undefined : Date.parse(iso);
}
