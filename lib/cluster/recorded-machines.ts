import type { ClusterRecord } from '../changes/lock/cluster-record';
import { propertyPath } from '../core/errors/format';
import { isPlain } from '../core/schema/type-guards';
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

/** The entries of a machine config: files and directories by their paths, units and users by their names. */
function entriesOf(value: unknown, at = ''): readonly (readonly [name: string, entry: unknown])[] {
  if (Array.isArray(value)) {
    return value.map((entry: unknown, i) => {
      const { path, name, device } = isPlain(entry) ? entry : {};
      const own = path ?? name ?? device;
      const sort = at.startsWith('passwd.') ? `${at.slice('passwd.'.length, -1)} ` : '';
      return [typeof own === 'string' ? `${sort}${own}` : `${at}[${i}]`, entry] as const;
    });
  }
  if (!isPlain(value)) return [[at, value]];
  return Object.entries(value).flatMap(([key, inner]) => entriesOf(inner, propertyPath(at, key)));
}
