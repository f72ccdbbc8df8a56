import { createHash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';

import { CommandError } from '../system/errors';

/** What a snapshot of a Kubernetes cluster tells without etcd. Its free pages may still have deleted values. */
export interface Snapshot {
  /** The SHA-256 of its database, in hexadecimal. */
  readonly digest: string;
  /** Whether it ends with a checksum. A copy of etcd's database file has none, so damage may go unnoticed. */
  readonly hasChecksum: boolean;
  /** The certificates in its objects, in PEM. Every namespace has the cluster's CA. */
  readonly certificates: ReadonlySet<string>;
  /** The UIDs of its cluster-scoped objects named kube-system. Empty if namespaces are encrypted. */
  readonly identities: ReadonlySet<string>;
  /** The addresses of its etcd members. */
  readonly members: ReadonlySet<string>;
  /** The numbers of the keys that encrypt its Secrets, or once did: 2 for `key2`. */
  readonly keyNumbers: ReadonlySet<number>;
}

const HASH_BYTES = 32;
const SECTOR_BYTES = 512;
/** The offsets of fields in the first page of a bbolt database. */
const HEADER = { magic: 16, pageSize: 24, pages: 56, end: 64 } as const;
const MAGIC = 0xed0cdaed;
/** More than any match, so that none is lost between two chunks. */
const OVERLAP = 16_384;
/** In protobuf, the name is followed by three empty fields and the UID. */
const IDENTITY = /\n\vkube-system.\0.\0"\0\*\$([0-9a-f-]{36})/g;

/**
 * Reads a snapshot, or a copy of etcd's database file, which has no checksum.
 *
 * @throws CommandError if it is something else, truncated or damaged.
 */
export async function readSnapshot(file: string): Promise<Snapshot> {
  const { size } = statSync(file);
  const databaseBytes = size - (size % SECTOR_BYTES);
  const header = await readRange(file, 0, HEADER.end);
  if (header.length < HEADER.end || header.readUInt32LE(HEADER.magic) !== MAGIC) {
    throw new CommandError(`${file} is not an etcd snapshot. If it is encrypted or in an archive, unpack it first`);
  }
  const usedBytes = header.readUInt32LE(HEADER.pageSize) * Number(header.readBigUInt64LE(HEADER.pages));
  if (databaseBytes < Math.max(usedBytes, SECTOR_BYTES)) {
    throw new CommandError(`${file} is truncated: it has ${size} of ${usedBytes} bytes. Use another snapshot`);
  }

  const hash = createHash('sha256');
  const found = {
    certificates: new Set<string>(),
    identities: new Set<string>(),
    members: new Set<string>(),
    keyNumbers: new Set<number>(),
  };
  const database = createReadStream(file, { end: databaseBytes - 1, highWaterMark: 2 ** 20 });
  for await (const { chunk, text } of readOverlapping(database)) {
    hash.update(chunk);
    for (const [pem] of text.matchAll(/-----BEGIN CERTIFICATE-----[\w+/=\s]{1,8192}-----END CERTIFICATE-----/g)) {
      // A substring would keep its whole chunk in memory.
      found.certificates.add(Buffer.from(pem).toString());
    }
    for (const [, uid] of text.matchAll(IDENTITY)) found.identities.add(uid!);
    for (const [, address] of text.matchAll(/"peerURLs":\["https:\/\/([\w.-]{1,253}):/g)) found.members.add(address!);
    for (const [, number] of text.matchAll(/k8s:enc:secretbox:v1:key(\d{1,4}):/g)) found.keyNumbers.add(Number(number));
  }
  const digest = hash.digest();
  const checksum = await readRange(file, databaseBytes, HASH_BYTES + 1);
  if (checksum.length > 0 && !checksum.equals(digest)) {
    throw new CommandError(`${file} is damaged: its checksum does not match. Use another snapshot`);
  }
  return { digest: digest.toString('hex'), hasChecksum: checksum.length > 0, ...found };
}

/** Yields each chunk, and its bytes as a string that begins with the end of the previous one. */
export async function* readOverlapping(chunks: AsyncIterable<Buffer>): AsyncGenerator<{ chunk: Buffer; text: string }> {
  let text = '';
  for await (const chunk of chunks) {
    text = text.slice(-OVERLAP) + chunk.toString('latin1');
    yield { chunk, text };
  }
}

/** Reads up to `length` bytes of a file. */
export async function readRange(file: string, start: number, length: number): Promise<Buffer> {
  return Buffer.concat((await createReadStream(file, { start, end: start + length - 1 }).toArray()) as Buffer[]);
}
