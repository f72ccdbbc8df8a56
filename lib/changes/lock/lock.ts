import { readFileSync } from 'node:fs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { FindingDetails } from '../../core/errors/error';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import type { FindingType } from '../../core/errors/finding-type';
import { propertyPath } from '../../core/errors/format';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { integer, map, object, required } from '../../core/schema/schema';
import { isPlain } from '../../core/schema/type-guards';
import { withoutByteOrderMark } from '../../core/values/saved-text';
import { NotJson } from '../../yaml/json-tokens';
import { LineMap } from '../../yaml/line-map';
import type { ChangeFinding } from '../change';
import { CHANGES } from '../codes';
import type { ClusterRecord } from './cluster-record';
import { CLUSTER_RECORD } from './cluster-record';
import { linesOfJson } from './json-places';
import { knownPart } from './later-fields';
import { lockText, LOCK_VERSION } from './lock-text';

interface LockFile {
  readonly version: number;
  readonly clusters: Readonly<Record<string, ClusterRecord>>;
}

const FILE = object<LockFile>({ version: required(integer({ min: 1 })), clusters: required(map(CLUSTER_RECORD)) });

/**
 * The clusters of a program as they are deployed: `kvorum.lock.json`, which is committed with the program.
 *
 * `kvorum accept` writes it. It holds no secrets, no times and no paths, and each entry is a line, so that a change can be
 * reviewed, and a conflict be read.
 */
export class Lock {
  /** A lock without clusters. */
  public static readonly EMPTY = new Lock({});

  /**
   * Reads a lock.
   *
   * @param text The text of the file.
   * @param file Its name, for errors.
   * @throws KV8501 for a text that is not a lock, with the lines, KV8502 for one of a newer version, KV8503 for a private key.
   */
  public static parse(text: string, file = 'kvorum.lock.json'): Lock {
    const refuse = (type: FindingType, details: FindingDetails): never => raise(new KvorumError(type, file, details));
    text = withoutByteOrderMark(text);
    const conflict = text.split('\n').findIndex((line) => /^(?:<{7}|={7}|>{7})/.test(line));
    if (conflict >= 0) {
      const fix = `take the lock of the branch that is deployed, and run \`kvorum plan\``;
      refuse(CHANGES.badLock, { message: `line ${conflict + 1} is a mark of a merge conflict`, fix });
    }
    const json = jsonOf(text, refuse);
    const version: unknown = isPlain(json) ? json.version : undefined;
    if (typeof version === 'number' && version > LOCK_VERSION) {
      refuse(CHANGES.newerLock, { message: `the lock has version ${version}`, allowed: `up to ${LOCK_VERSION}` });
    }
    // The first version is as it was, and what is not in its table was written by hand.
    const { value, later } = version === 1 ? { value: json, later: [] } : knownPart(FILE, json);
    const problems = [...checkSchema(FILE, value, '', ANY_TARGET), ...validateNull(value)];
    const lines = problems.length > 0 ? linesOfJson(text) : undefined;
    const errors = problems.map(({ details }) => {
      const line = lineAt(lines!, details.property ?? '');
      return new KvorumError(CHANGES.badLock, file, { ...details, message: `line ${line}: ${details.message}` });
    });
    if (errors.length > 0) raise(joinErrors(errors));
    const key = text.split('\n').findIndex((line) => line.includes('PRIVATE KEY-----'));
    if (key >= 0) refuse(CHANGES.secretInLock, { message: `line ${key + 1} holds a private key` });
    return new Lock((value as LockFile).clusters, later);
  }

  /**
   * Reads the file of a lock.
   *
   * @param file Its path.
   * @returns Undefined when there is none.
   * @throws KV8501 when it cannot be read, and what `parse` throws.
   */
  public static read(file: string): Lock | undefined {
    try {
      return Lock.parse(readFileSync(file, 'utf8'), file);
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
     * The places of what a later release has written, and this one does not know. They are lost when the lock is written.
     *
     * @internal
     */
    public readonly _later: readonly string[] = [],
  ) {}

  /** The names of the clusters. */
  public get clusters(): readonly string[] {
    return Object.keys(this.records).sort();
  }

  /** A cluster as it is deployed; undefined when the lock does not know it. */
  public cluster(name: string): ClusterRecord | undefined {
    return Object.hasOwn(this.records, name) ? this.records[name] : undefined;
  }

  /**
   * A cluster that the program calls otherwise.
   *
   * @param name Its name in the program.
   * @param moved The new names of clusters and hosts, by those in the lock.
   * @returns Its name in the lock, and the cluster with the new names of its hosts.
   * @internal
   */
  public _moved(
    name: string,
    moved: Readonly<Record<string, string>>,
  ): { readonly name: string; readonly record: ClusterRecord | undefined } {
    const known = Object.keys(moved).find((old) => moved[old] === name && this.cluster(old) !== undefined) ?? name;
    const record = this.cluster(known);
    return { name: known, record: record && renamedHosts(record, moved) };
  }

  /**
   * A finding for each cluster that the program seems to have under another name. Clusters that it does not have may
   * belong to another program.
   *
   * @param known The names in the lock of those that it has.
   * @param others The clusters of the program that the lock does not know, by name.
   * @internal
   */
  public _renamed(
    known: ReadonlySet<string>,
    others: ReadonlyMap<string, ClusterRecord['hosts']>,
  ): readonly ChangeFinding[] {
    const missing = new Map(
      this.clusters.filter((name) => !known.has(name)).map((name) => [mastersIn(this.records[name]!.hosts), name]),
    );
    return [...others].flatMap(([name, hosts]): readonly ChangeFinding[] => {
      const masters = mastersIn(hosts);
      const former = masters === '' ? undefined : missing.get(masters);
      if (former === undefined) return [];
      const message = `${name} has the masters of ${former}, which the program does not have`;
      const fix = `if ${former} was renamed, say \`moved: { '${former}': '${name}' }\` at ${name}; if these are two clusters, run \`kvorum accept --adopt ${name}\``;
      return [{ type: CHANGES.unknownCluster, details: { message, fix } }];
    });
  }

  /** This lock with a cluster as it is now. */
  public with(name: string, record: ClusterRecord): Lock {
    return new Lock({ ...this.records, [name]: record });
  }

  /** This lock without a cluster. */
  public without(name: string): Lock {
    return new Lock(Object.fromEntries(Object.entries(this.records).filter(([known]) => known !== name)));
  }

  /** The text of the file: always the same for the same clusters. */
  public toString(): string {
    return lockText(this.records);
  }
}

/** The masters with their addresses; empty where an address is not known. */
function mastersIn(hosts: ClusterRecord['hosts']): string {
  const masters = Object.entries(hosts).filter(([, { role }]) => role === 'master');
  if (masters.some(([, { address }]) => address === undefined)) return '';
  return masters
    .map(([name, { address }]) => `${name} ${address}`)
    .sort()
    .join(', ');
}

/** Tables take null for a value that is left out, but every name in a lock has a record. */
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

function jsonOf(text: string, refuse: (type: FindingType, details: FindingDetails) => never): unknown {
  try {
    linesOfJson(text, (property, line) =>
      refuse(CHANGES.badLock, { message: `line ${line}: the key is there twice`, property }),
    );
    return JSON.parse(text) as unknown;
  } catch (e) {
    if (!(e instanceof NotJson)) throw e;
    const line = new LineMap(text, 'json').lineOf(e.problem.at);
    return refuse(CHANGES.badLock, { message: `line ${line} is not JSON: a ${e.problem.expected} is expected` });
  }
}

/** The line of a property, or of the one around it: a required one that is missing has no line of its own. */
function lineAt(lines: ReadonlyMap<string, number>, property: string): number {
  const around = [...lines.keys()].filter((known) => property.startsWith(known));
  const nearest = around.reduce((a, b) => (b.length > a.length ? b : a), '');
  return lines.get(nearest) ?? 1;
}

/**
 * A cluster with other names for its hosts.
 *
 * @param moved The new names, by those that the record has.
 */
export function renamedHosts(record: ClusterRecord, moved: Readonly<Record<string, string>>): ClusterRecord {
  const renamed = <T>(values: Readonly<Record<string, T>>, prefix = ''): Readonly<Record<string, T>> =>
    Object.fromEntries(
      Object.entries(values).map(([key, value]) => {
        const name = key.slice(prefix.length);
        return [key.startsWith(prefix) && Object.hasOwn(moved, name) ? `${prefix}${moved[name]}` : key, value];
      }),
    );
  return { ...record, hosts: renamed(record.hosts), objects: renamed(record.objects, 'machine/') };
}
