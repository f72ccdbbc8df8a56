import type { ClusterRecord, RecordedHost } from '../changes/lock/cluster-record';
import type { RunbookHost } from '../runbooks/host';
import type { Host } from '../topology/host';

/** The name of a cluster for its runbooks. It is part of a path on the machine of the operator. */
export function runbookName(path: string): string {
  return path.replace(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '') || 'cluster';
}

/** The hosts of a cluster that is deployed, as runbooks know them. */
export function recordedHosts({ hosts }: ClusterRecord, role: RecordedHost['role']): readonly RunbookHost[] {
  return Object.entries(hosts).flatMap(([name, host]) =>
    host.role === role && host.address !== undefined ? [{ name, address: host.address }] : [],
  );
}

/** The same of hosts of the program, as far as their addresses are known. */
export function plannedHosts(hosts: readonly Host[]): readonly RunbookHost[] {
  return hosts.flatMap(({ name, address }) =>
    address.ifFixed === undefined ? [] : [{ name, address: address.ifFixed }],
  );
}
