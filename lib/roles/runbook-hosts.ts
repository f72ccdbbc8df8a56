import type { ClusterRecord, RecordedHost } from '../changes/lock/cluster-record';
import type { RunbookHost } from '../runbooks/host';
import type { Host } from '../topology/host';

/** The name of a cluster for its runbooks. It is part of a path on the operator's machine. */
export function runbookName(path: string): string {
  return path.replace(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '') || 'cluster';
}

/** The hosts of a deployed cluster, as runbook hosts. */
export function recordedHosts({ hosts }: ClusterRecord, role: RecordedHost['role']): readonly RunbookHost[] {
  return Object.entries(hosts).flatMap(([name, host]) =>
    host.role === role && host.address !== undefined ? [{ name, address: host.address }] : [],
  );
}

/** The program's hosts with a known address, as runbook hosts. */
export function plannedHosts(hosts: readonly Host[]): readonly RunbookHost[] {
  return hosts.flatMap(({ name, address }) =>
    address.ifFixed === undefined ? [] : [{ name, address: address.ifFixed }],
  );
}
