import { keysOfBoth } from '../lock/object-keys';
import type { Verdict } from './field-effects';
import type { Comparison, Records } from './platform-rules';
import { firstResult } from './platform-rules';

/** A new master and any removed host also get a separate row for their runbook. */
export function addedOrRemovedMachineEffect({ before, after }: Records, host: string): Verdict {
  const isNewWorker = !Object.hasOwn(before.hosts, host) && after.hosts[host]?.role === 'worker';
  return isNewWorker ? { effect: 'adds or removes nodes' } : { effect: 'in place', note: 'only its machine config' };
}

/**
 * The effect of anything that reaches a host through its machine config, such as the `kubelet` prop of kubeadm. The note
 * lists the paths and unit names that differ.
 */
export function editedMachineConfigEffect(comparison: Comparison, host: string): Partial<Verdict> {
  const from = comparison.before.machines;
  const to = comparison.after.machines;
  if (from === undefined || to === undefined) return { note: 'the lock is too old to say which files differ' };
  const digestOf = (entry: string | Readonly<Record<string, string>> | undefined): string | undefined =>
    typeof entry === 'object' ? entry[host] : entry;
  const entries = keysOfBoth(from, to).filter((name) => digestOf(from[name]) !== digestOf(to[name]));
  const verdict = firstResult(comparison.platforms, (platform) => platform.machineConfigEffect?.(entries, comparison));
  return verdict ?? (entries.length === 0 ? {} : { note: entries.join(', ') });
}
