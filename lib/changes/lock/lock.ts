import { readFileSync } from 'node:fs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { FindingDetails } from '../../core/errors/error';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import type { FindingType } from '../../core/errors/finding-type';
import { propertyPath } from '../../core/errors/format';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { fieldsAt } from '../../core/schema/fields-at';
import type { Schema } from '../../core/schema/schema';
import { integer, map, object, optional, required, text as textField } from '../../core/schema/schema';
import { isPlain } from '../../core/schema/type-guards';
import { encodingOf, withoutByteOrderMark } from '../../core/values/saved-text';
import { isOlderRelease, LIBRARY_VERSION } from '../../core/version';
import { NotJson } from '../../yaml/json-tokens';
import { LineMap } from '../../yaml/line-map';
import { CHANGES } from '../codes';
import type { ClusterRecord } from './cluster-record';
import { CLUSTER_RECORD } from './cluster-record';
import { linesOfJson } from './json-places';
import { dropUnknownFields } from './later-fields';
import { LOCK_VERSION, serializeLock } from './lock-text';
import { EARLIER_RECORD, migrateRecord } from './migrations';
import { isOfConstructs, withoutParts } from './record-parts';
import { asSuccessor } from './revision';

interface LockFile {
  readonly version: number;
  /** The release that last wrote the file. */
  readonly writer?: string;
  readonly clusters: Readonly<Record<string, ClusterRecord>>;
}

function fileSchema(record: Schema<ClusterRecord>): Schema<LockFile> {
  return object<LockFile>({
    version: required(integer({ min: 1 })),
    writer: optional(textField()),
    clusters: required(map(record)),
  });
}

/**
 * The deployed state of a program's clusters: `kvorum.lock.json`, which is committed with the program.
 *
 * `kvorum accept` writes it. It contains no secrets, timestamps or paths. Each entry is one line, so that changes and
 * merge conflicts are easy to read.
 */
export class Lock {
  /** A lock without clusters. */
  public static readonly EMPTY = new Lock({});

  /**
   * Parses a lock.
   *
   * @param text The text of the file.
   * @param file Its name, for errors.
   * @throws KV8501, with line numbers, if the text is not a lock. KV8502 for a newer version, KV8503 for a private key.
   */
  public static parse(text: string, file = 'kvorum.lock.json'): Lock {
    const refuse = (type: FindingType, details: FindingDetails): never => raise(new KvorumError(type, file, details));
    text = withoutByteOrderMark(text);
    const conflict = text.split('\n').findIndex((line) => /^(?:<{7}|={7}|>{7})/.test(line));
    if (conflict >= 0) {
      const fix =
        'run `kvorum accept --from-cluster`, or take the lock of the branch that is deployed, and run `kvorum plan`';
      refuse(CHANGES.badLock, { message: `line ${conflict + 1} is a merge conflict marker`, fix });
    }
    const json = jsonOf(text, refuse);
    const { version, writer }: Readonly<Record<string, unknown>> = isPlain(json) ? json : {};
    if (typeof version === 'number' && version > LOCK_VERSION) {
      const by = typeof writer === 'string' ? `, from kvorum ${writer}` : '';
      const allowed = `up to ${LOCK_VERSION}, in kvorum ${LIBRARY_VERSION}`;
      refuse(CHANGES.newerLock, { message: `the lock has version ${version}${by}`, allowed });
    }
    const isCurrent = version === LOCK_VERSION;
    const schema = fileSchema(isCurrent ? CLUSTER_RECORD : EARLIER_RECORD);
    // No later release writes an earlier version, so any field outside its schema was written by hand.
    const { value, later } = isCurrent ? dropUnknownFields(schema, json) : { value: json, later: [] };
    const problems = [...checkSchema(schema, value, '', ANY_TARGET), ...validateNull(value), ...validateMasters(value)];
    const lines = problems.length > 0 ? linesOfJson(text) : undefined;
    const errors = problems.map(({ details }) => {
      const line = lineAt(lines!, details.property ?? '');
      return new KvorumError(CHANGES.badLock, file, { ...details, message: `line ${line}: ${details.message}` });
    });
    if (errors.length > 0) raise(joinErrors(errors));
    const key = text.split('\n').findIndex((line) => line.includes('PRIVATE KEY-----'));
    if (key >= 0) refuse(CHANGES.secretInLock, { message: `line ${key + 1} holds a private key` });
    const parsed = value as LockFile;
    if (isCurrent) return new Lock(parsed.clusters, later, parsed.writer);
    const migrated = Object.entries(parsed.clusters).map(([name, record]) => [name, migrateRecord(record)] as const);
    return new Lock(Object.fromEntries(migrated));
  }

  /**
   * Reads a lock file.
   *
   * @param file Its path.
   * @returns Undefined if the file does not exist.
   * @throws KV8501 if it cannot be read, and what `parse` throws.
   */
  public static read(file: string): Lock | undefined {
    try {
      const bytes = readFileSync(file);
      if (encodingOf(bytes) === 'utf-8') return Lock.parse(bytes.toString(), file);
      const details = { message: 'the file is saved as UTF-16', fix: 'save it as UTF-8, or restore it from git' };
      return raise(new KvorumError(CHANGES.badLock, file, details));
    } catch (e) {
      const { code } = e as { readonly code?: string };
      if (KvorumError.isKvorumError(e) || code === undefined) throw e;
      if (code === 'ENOENT') return undefined;
      return raise(new KvorumError(CHANGES.badLock, file, { message: `the file cannot be read: ${code}` }));
    }
  }

  private constructor(
    private readonly records: Readonly<Record<string, ClusterRecord>>,
    /**
     * The paths of fields that a later release wrote and this one does not know. They are lost when the lock is
     * written.
     *
     * @internal
     */
    public readonly _later: readonly string[] = [],
    /**
     * The release that wrote the file. Undefined if the lock is not from a file, or was migrated.
     *
     * @internal
     */
    public readonly _writer?: string,
  ) {}

  /**
   * The newest release that has written the file or one of its records.
   *
   * @internal
   */
  public get _newestRelease(): string | undefined {
    const releases = Object.values(this.records).flatMap(({ library }) => library ?? []);
    return releases.reduce<string | undefined>(
      (newest, release) => (isOlderRelease(newest ?? '', release) ? release : newest),
      this._writer,
    );
  }

  /** The names of the clusters. */
  public get clusters(): readonly string[] {
    return Object.keys(this.records).sort();
  }

  /** The deployed state of a cluster, or undefined if it is not in the lock. */
  public cluster(name: string): ClusterRecord | undefined {
    return Object.hasOwn(this.records, name) ? this.records[name] : undefined;
  }

  /**
   * Looks up a cluster that the program may have renamed.
   *
   * @param name Its name in the program.
   * @param moved Maps the cluster and host names in the lock to their new names.
   * @returns Its name in the lock, and the cluster with its hosts renamed.
   * @internal
   */
  public _moved(
    name: string,
    moved: Readonly<Record<string, string>>,
  ): { readonly name: string; readonly record: ClusterRecord | undefined } {
    const known = Object.keys(moved).find((old) => moved[old] === name && this.cluster(old) !== undefined) ?? name;
    const record = this.cluster(known);
    if (record !== undefined && isOfConstructs(record) && Object.keys(moved).length > 0) {
      return { name: known, record: withoutParts(record, (object) => Object.hasOwn(moved, object)) };
    }
    return { name: known, record: record && renamedHosts(record, moved) };
  }

  /** A copy of this lock with a cluster added or updated. */
  public with(name: string, record: ClusterRecord): Lock {
    return new Lock({ ...this.records, [name]: record });
  }

  /**
   * A copy of this lock with a later state of a cluster, which keeps its identity and gets its next revision.
   *
   * @param formerly Its name in this lock.
   * @internal
   */
  public _revised(name: string, record: ClusterRecord, formerly = name): Lock {
    return this.without(formerly).with(name, asSuccessor(record, this.cluster(formerly)));
  }

  /** This lock without a cluster. */
  public without(name: string): Lock {
    return new Lock(Object.fromEntries(Object.entries(this.records).filter(([known]) => known !== name)));
  }

  /** The text of the file. The same clusters always give the same text. */
  public toString(): string {
    return serializeLock(this.records);
  }
}

/** A lock, or undefined if it cannot be read: a merge conflict must not stop a repair, or another app. */
export function readLock(file: string): Lock | undefined {
  try {
    return Lock.read(file);
  } catch (e) {
    if (KvorumError.isKvorumError(e)) return undefined;
    throw e;
  }
}

/** Schemas treat null as an omitted value, but every name in a lock must have a record. */
function validateNull(file: unknown): readonly Diagnostic[] {
  const entries = (value: unknown): readonly [string, unknown][] => (isPlain(value) ? Object.entries(value) : []);
  const nullsIn = (value: unknown, at: string): readonly Diagnostic[] =>
    entries(value)
      .filter(([, record]) => record === null)
      .map(([name]) => problem(CHANGES.badLock, propertyPath(at, name), 'the value is null', { allowed: 'an object' }));
  const clusters = isPlain(file) ? file.clusters : undefined;
  const inner = entries(clusters).flatMap(([name, record]) =>
    entries(record).flatMap(([key, value]) => nullsIn(value, propertyPath(propertyPath('clusters', name), key))),
  );
  return [...nullsIn(clusters, 'clusters'), ...inner];
}

/** Only a record of single constructs has no masters. */
function validateMasters(file: unknown): readonly Diagnostic[] {
  return Object.entries(fieldsAt(file, 'clusters'))
    .filter(([, record]) => isPlain(record) && record.masters === 0 && record.scopes === undefined)
    .map(([name]) => propertyPath(propertyPath('clusters', name), 'masters'))
    .map((property) => problem(CHANGES.badLock, property, 'the cluster has no masters', { allowed: 'at least 1' }));
}

function jsonOf(text: string, refuse: (type: FindingType, details: FindingDetails) => never): unknown {
  try {
    linesOfJson(text, (property, line) =>
      refuse(CHANGES.badLock, { message: `line ${line}: duplicate key`, property }),
    );
    return JSON.parse(text) as unknown;
  } catch (e) {
    if (!(e instanceof NotJson)) throw e;
    const line = new LineMap(text, 'json').lineOf(e.problem.at);
    return refuse(CHANGES.badLock, { message: `line ${line} is not JSON: a ${e.problem.expected} is expected` });
  }
}

/** The line of a property, or of its parent, because a missing required property has no line. */
function lineAt(lines: ReadonlyMap<string, number>, property: string): number {
  const around = [...lines.keys()].filter((known) => property.startsWith(known));
  const nearest = around.reduce((a, b) => (b.length > a.length ? b : a), '');
  return lines.get(nearest) ?? 1;
}

/**
 * Renames the hosts of a cluster.
 *
 * @param moved Maps the names in the record to the new names.
 */
function renamedHosts(record: ClusterRecord, moved: Readonly<Record<string, string>>): ClusterRecord {
  const renamed = <T>(values: Readonly<Record<string, T>>, prefix = ''): Readonly<Record<string, T>> =>
    Object.fromEntries(
      Object.entries(values).map(([key, value]) => {
        const name = key.slice(prefix.length);
        return [key.startsWith(prefix) && Object.hasOwn(moved, name) ? `${prefix}${moved[name]}` : key, value];
      }),
    );
  return { ...record, hosts: renamed(record.hosts), objects: renamed(record.objects, 'machine/') };
}
