import { gunzipSync, gzipSync } from 'node:zlib';

import type { ClusterRecord, Revision } from '../../../changes/lock/cluster-record';
import { Lock } from '../../../changes/lock/lock';
import { stringAt } from '../../../core/schema/fields-at';
import { LIBRARY_VERSION } from '../../../core/version';
import { CommandError } from '../../system/errors';
import type { ClusterObject, Kubectl } from '../../system/kubectl';
import type { PlacedValue } from '../secrets/secret-history';
import { SecretHistory } from '../secrets/secret-history';

/** What a cluster remembers of its last apply. */
export interface AppliedRecord {
  readonly revision: Revision;
  /** When it was stored, in the form of ISO 8601. */
  readonly time: string;
  /** The git commit that was checked out. Undefined outside a repository. */
  readonly commit: string | undefined;
  /** The keys of the objects that have had secret values in any apply. A later or a stale program may not know that. */
  readonly secretObjects: readonly string[];
  /** The cluster's entry in the lock. Undefined if it was too large to store, or cannot be read. */
  readonly record: ClusterRecord | undefined;
}

const NAMESPACE = 'kube-system';
const NAME = 'kvorum-applied';
/** The name of the Secret, for messages. */
export const APPLIED_SECRET = `the Secret ${NAMESPACE}/${NAME}`;
const UNFINISHED_STEP = 'unfinished-step';
const HISTORY = 'secret-history.json.gz';
/** A Secret holds 1 MiB, which is this many characters of base64, less some room for its other values. */
const MAX_PACKED_LENGTH = 1_390_000;
const MAX_UNPACKED_BYTES = 2 ** 27;

/** The Secret in which a cluster keeps the record of its last apply, as it was when it was read. */
export class AppliedSecret {
  /**
   * @returns Undefined if the user may not read it.
   * @throws CommandError if the cluster is unreachable.
   */
  public static read(kubectl: Kubectl): AppliedSecret | undefined {
    const { objects, refusal } = kubectl.get({ resource: 'secret', names: [NAME], namespace: NAMESPACE });
    return refusal === undefined ? new AppliedSecret(kubectl, objects[0]) : undefined;
  }

  /** Undefined if the cluster has none. */
  public readonly applied: AppliedRecord | undefined;
  /** The ID of the step that has begun to update the hosts, and has not finished. */
  public readonly unfinishedStep: string | undefined;
  /** The release that stored the record. It has its own key, because an older one may be unable to read the rest. */
  public readonly release: string | undefined;

  /** The values that the program's secrets have had in the cluster. */
  public readonly history: SecretHistory;

  private constructor(
    private readonly kubectl: Kubectl,
    private readonly secret: ClusterObject | undefined,
  ) {
    this.applied = secret && parseSecret(secret);
    this.history = SecretHistory.unpack(stringAt(secret, 'data', HISTORY) ?? '');
    this.unfinishedStep = valueOf(secret, UNFINISHED_STEP) || undefined;
    this.release = valueOf(secret, 'release') || undefined;
  }

  /**
   * Replaces the record.
   *
   * @returns Whether it was small enough. Otherwise only its revision, time and commit are stored.
   * @throws CommandError if the write fails, for example because somebody has changed the Secret since it was read.
   */
  public write({
    revision,
    time,
    commit,
    secretObjects,
    record,
  }: AppliedRecord & { readonly record: ClusterRecord }): boolean {
    const packed = packRecord(record);
    const keys = encode(secretObjects.join('\n'));
    const history = stringAt(this.secret, 'data', HISTORY) ?? '';
    const fits = packed.length + keys.length + history.length <= MAX_PACKED_LENGTH;
    this.update({
      revision: encode(String(revision.number)),
      ids: encode(revision.ids.join(' ')),
      release: encode(LIBRARY_VERSION),
      time: encode(time),
      commit: commit && encode(commit),
      'secret-objects': keys,
      'lock.json.gz': fits ? packed : undefined,
    });
    return fits;
  }

  /**
   * Sets or clears `unfinishedStep`, if the cluster has a record.
   *
   * @throws CommandError as `write`.
   */
  public writeUnfinishedStep(id: string | undefined): void {
    if (this.applied !== undefined && id !== this.unfinishedStep) this.update({ [UNFINISHED_STEP]: id && encode(id) });
  }

  /**
   * Adds the current values of secrets to `history`.
   *
   * @throws CommandError as `write`.
   */
  public writeSecrets(values: readonly PlacedValue[]): void {
    const history = this.history.with(values);
    if (history !== this.history) this.update({ [HISTORY]: history.pack() });
  }

  /** @param data The values to change, in base64. An undefined one is removed. */
  private update(data: Readonly<Record<string, string | undefined>>): void {
    const { refusal, reason } = this.kubectl.write(this.secret === undefined ? 'create' : 'replace', {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: {
        name: NAME,
        namespace: NAMESPACE,
        resourceVersion: stringAt(this.secret, 'metadata', 'resourceVersion'),
      },
      data: { ...(this.secret?.data as object | undefined), ...data },
    });
    if (refusal !== undefined) throw new CommandError(reason ?? refusal);
  }
}

function encode(text: string): string {
  return Buffer.from(text).toString('base64');
}

function valueOf(secret: ClusterObject | undefined, key: string): string {
  return Buffer.from(stringAt(secret, 'data', key) ?? '', 'base64').toString();
}

function parseSecret(secret: ClusterObject): AppliedRecord | undefined {
  const value = (key: string): string => valueOf(secret, key);
  if (!/^[1-9]\d{0,8}$/.test(value('revision')) || !/^[0-9a-f]{8}(?: [0-9a-f]{8})*$/.test(value('ids'))) {
    return undefined;
  }
  return {
    revision: { number: Number(value('revision')), ids: value('ids').split(' ') },
    time: value('time'),
    commit: value('commit') || undefined,
    secretObjects: value('secret-objects').match(/.+/g) ?? [],
    record: unpackRecord(stringAt(secret, 'data', 'lock.json.gz') ?? ''),
  };
}

/** A record as one word: a lock with the single entry `cluster`, in gzip and base64. */
export function packRecord(record: ClusterRecord): string {
  return gzipSync(Lock.EMPTY.with('cluster', record).toString()).toString('base64');
}

/** The reverse of `packRecord`. Undefined if the word is empty or damaged, or has fields of a newer library. */
export function unpackRecord(packed: string): ClusterRecord | undefined {
  try {
    const text = gunzipSync(Buffer.from(packed, 'base64'), { maxOutputLength: MAX_UNPACKED_BYTES }).toString();
    const lock = Lock.parse(text);
    return lock._later.length === 0 ? lock.cluster('cluster') : undefined;
  } catch {
    return undefined;
  }
}

/** Names an apply: `revision 4 (2026-03-01T10:00:00Z, commit 1a2b3c4d5e)`. */
export function describeApplied({ revision, time, commit }: AppliedRecord): string {
  return `revision ${revision.number} (${time}${commit === undefined ? '' : `, commit ${commit.slice(0, 10)}`})`;
}
