import type { Verdict } from '../compare/field-effects';
import type { Comparison, Records } from '../compare/platform-rules';
import { firstResult } from '../compare/platform-rules';
import { keysOfBoth, nameOf } from '../lock/object-keys';
import { isUnknown } from '../lock/unknown-parts';
import type { DraftRow } from '../target';
import { startObjectRow } from '../target';

/** A new master and any removed host also get a separate row for their runbook. */
export function addedOrRemovedMachineEffect({ before, after }: Records, host: string): Verdict {
  const isNewWorker = !Object.hasOwn(before.hosts, host) && after.hosts[host]?.role === 'worker';
  return isNewWorker ? { effect: 'adds or removes nodes' } : { effect: 'in place', note: 'only its machine config' };
}

/**
 * The row for anything that reaches a host through its machine config, such as the `kubelet` prop of kubeadm.
 *
 * @param usual The effect if no platform knows a more specific one.
 */
export function editedMachineConfigRow(comparison: Comparison, key: string, usual: Verdict): DraftRow {
  return { ...startObjectRow(key), ...usual, ...effectOfEntries(comparison, nameOf(key)) };
}

/** The note lists the paths and unit names that differ. */
function effectOfEntries(comparison: Comparison, host: string): Partial<Verdict> {
  const from = comparison.before.machines;
  const to = comparison.after.machines;
  if (from === undefined || to === undefined) return { note: 'the lock is too old to say which files differ' };
  // A single digest then only means that the entry is the same on all hosts that have it.
  const mayBeOfOthers = (name: string): boolean =>
    isUnknown(comparison.before, 'entryHosts') && to[name] !== undefined && entryDigest(to[name], host) === undefined;
  const entries = keysOfBoth(from, to).filter(
    (name) => entryDigest(from[name], host) !== entryDigest(to[name], host) && !mayBeOfOthers(name),
  );
  const verdict = firstResult(comparison.platforms, (platform) =>
    platform.machineConfigEffect?.(comparison, host, entries),
  );
  return verdict ?? (entries.length === 0 ? {} : { note: entries.join(', ') });
}

/** A host's digest of a machine config entry, which is recorded either for all hosts or for each. */
export function entryDigest(
  entry: string | Readonly<Record<string, string>> | undefined,
  host: string,
): string | undefined {
  return typeof entry === 'object' ? entry[host] : entry;
}
