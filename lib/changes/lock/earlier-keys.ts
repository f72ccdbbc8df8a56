import type { ClusterRecord } from './cluster-record';
import { AMBIGUOUS_KINDS } from './cluster-scoped-kinds';
import { isDigest } from './contents';
import { formatKey, kindOf, normalizeKey, parseKey } from './object-keys';

/** Releases up to 0.4.0 had the namespace of a chart in the keys of its cluster-scoped objects. This removes it. */
export function migrateKeys(record: ClusterRecord): ClusterRecord {
  const { objects, contents, network, unsent, imported } = record;
  // Only the library's own kinds are recorded with their values.
  const isOwnKind = (key: string): boolean => !Object.values(contents?.[key] ?? {}).every(isDigest);
  const migrate = (key: string): string =>
    AMBIGUOUS_KINDS.has(kindOf(key)) && isOwnKind(key)
      ? formatKey({ ...parseKey(key), namespace: undefined })
      : normalizeKey(key);
  const rekey = <T>(entries: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(entries).map(([key, value]) => [migrate(key), value]));
  return {
    ...record,
    objects: rekey(objects),
    ...(contents && { contents: rekey(contents) }),
    ...(network && { network: rekey(network) }),
    ...(unsent && { unsent: unsent.map(migrate) }),
    ...(imported && { imported: imported.map(migrate) }),
  };
}
