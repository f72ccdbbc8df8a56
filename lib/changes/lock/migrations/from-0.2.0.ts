import type { ClusterRecord } from '../cluster-record';

const PROXIES = ['proxy.httpProxy', 'proxy.httpsProxy'];

/** 0.2.0 left out the proxies, which may be secrets, although it listed the field above them as tracked. */
export function migrateFrom020(record: ClusterRecord): ClusterRecord {
  const paths = record.tracked?.ClusterConfiguration;
  if (paths === undefined) return record;
  const skipped = PROXIES.filter((path) => !paths.includes(path) && !paths.includes(`!${path}`));
  const ClusterConfiguration = [...paths, ...skipped.map((path) => `!${path}`)];
  return { ...record, tracked: { ...record.tracked, ClusterConfiguration } };
}
