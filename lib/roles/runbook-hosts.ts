import type { ClusterRecord, RecordedHost } from '../changes/lock/cluster-record';
import type { RunbookHost } from '../runbooks/host';
import type { Host } from '../topology/host';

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
