import type { ClusterRecord } from '../changes/lock/cluster-record';
import { entriesOf } from '../machine/config/config-entries';
import type { ConfiguredHost } from '../roles/plans';
import type { OutputDigests } from './output-digests';

/** The digests of machine config entries. An entry that is the same on all hosts gets a single digest. */
export function recordedMachines(
  machines: readonly ConfiguredHost[],
  digests: OutputDigests,
): NonNullable<ClusterRecord['machines']> {
  const entries = new Map<string, Map<string, string>>();
  for (const { host, config } of machines) {
    for (const [name, entry] of entriesOf(config.toButane())) {
      const byHost = entries.get(name) ?? new Map<string, string>();
      entries.set(name, byHost.set(host.name, digests.ofEntry(host.name, name, entry)));
    }
  }
  return Object.fromEntries(
    [...entries].map(([name, byHost]) => {
      const [first = '', ...others] = new Set(byHost.values());
      return [name, others.length === 0 && byHost.size === machines.length ? first : Object.fromEntries(byHost)];
    }),
  );
}

/** The services that an installer restarts on any of the hosts. */
export function recordedServices(machines: readonly ConfiguredHost[]): readonly string[] {
  return [...new Set(machines.flatMap(({ config }) => config._listRestartableServices()))].sort();
}
