import type { Verdict } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { entryDigest } from '../../changes/rows/machine-configs';
import { LOCKSMITH } from '../../machine/config/system-traits';
import { listRestarts } from '../../machine/installer/restarts';
import { ZINCATI_FILE } from '../../machine/parts/update-reboots';
import { JOIN_FILES, JOIN_UNITS, KUBELET_FLAGS, PATCHES, SWAP_PATCH } from '../facts/paths';

/** A cluster's record has this field if `apply.sh` sets up its hosts. The string is stored in locks. */
export const INSTALLER_FIELD = 'kubeadm installer';

/**
 * The effect of a changed machine config on a host that has an installer. Without one, it is undefined unless
 * the host's reboots change.
 *
 * @param entries The paths and unit names that differ.
 */
export function machineConfigEffect(records: Records, host: string, entries: readonly string[]): Verdict | undefined {
  if (!Object.hasOwn(records.after.fields, INSTALLER_FIELD)) return rebootsEffect(entries);
  const isForJoin = (entry: string): boolean => JOIN_FILES.includes(entry) || JOIN_UNITS.includes(entry);
  const delivered = entries.filter((entry) => !isForJoin(entry));
  const kept = entries.filter(isForJoin);
  if (delivered.length === 0 && kept.length > 0) return { effect: 'new machines only', note: kept.join(', ') };
  const note = [
    ...describeRestarts(records, host, delivered),
    delivered.join(', '),
    ...(kept.length === 0 ? [] : [`only for new machines: ${kept.join(', ')}`]),
  ].join('; ');
  return { effect: 'needs apply.sh', ...(note === '' ? {} : { note }) };
}

function describeRestarts({ before, after }: Records, host: string, entries: readonly string[]): readonly string[] {
  const has = ({ machines }: ClusterRecord, entry: string): boolean =>
    entryDigest(machines?.[entry], host) !== undefined;
  const isForKubelet = (entry: string): boolean =>
    entry === KUBELET_FLAGS || (entry.startsWith(`${PATCHES}/`) && entry !== SWAP_PATCH);
  const ofInstaller = listRestarts(entries, after.services ?? [], (entry) => has(after, entry));
  const services = [...new Set([...ofInstaller, ...(entries.some(isForKubelet) ? ['kubelet'] : [])])].sort();
  const isNew = (name: string): boolean => has(after, `${name}.service`) && !has(before, `${name}.service`);
  const groups = Map.groupBy(services, (name) => (isNew(name) ? 'starts or restarts' : 'restarts'));
  return [...groups].map(([verb, names]) => `${verb} ${names.join(', ')}`).sort();
}

/** A running host keeps the config of its first boot, but the runbook changes this one setting. */
function rebootsEffect(entries: readonly string[]): Verdict | undefined {
  if (!entries.some((entry) => entry === LOCKSMITH || entry === ZINCATI_FILE)) return undefined;
  const note = `${entries.join(', ')}; update-hosts turns automatic reboots off, unless the program allows them`;
  return { effect: 'new machines only', note };
}
