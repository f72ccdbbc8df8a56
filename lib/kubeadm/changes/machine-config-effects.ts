import type { Verdict } from '../../changes/compare/field-effects';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { LOCKSMITH } from '../../machine/config/system-traits';
import { ZINCATI_FILE } from '../../machine/parts/update-reboots';
import { JOIN_FILES, JOIN_UNITS } from '../facts/paths';

/** A cluster's record has this field if `apply.sh` sets up its hosts. The string is stored in locks. */
export const INSTALLER_FIELD = 'kubeadm installer';

/** The entries for which the installer's `start_units` restarts containerd or CRI-O. */
const RESTARTS_RUNTIME =
  /^(?:(?:containerd|crio)\.service$|\/etc\/containerd\/|\/usr\/local\/share\/ca-certificates\/)/;

/**
 * The effect of a changed machine config on a host that has an installer. Without one, it is undefined unless
 * the host's reboots change.
 *
 * @param entries The paths and unit names that differ.
 */
export function machineConfigEffect({ fields }: ClusterRecord, entries: readonly string[]): Verdict | undefined {
  if (!Object.hasOwn(fields, INSTALLER_FIELD)) return rebootsEffect(entries);
  const isForJoin = (entry: string): boolean => JOIN_FILES.includes(entry) || JOIN_UNITS.includes(entry);
  const delivered = entries.filter((entry) => !isForJoin(entry));
  const kept = entries.filter(isForJoin);
  if (delivered.length === 0 && kept.length > 0) return { effect: 'new machines only', note: kept.join(', ') };
  const note = [
    ...(delivered.some((entry) => RESTARTS_RUNTIME.test(entry)) ? ['restarts the container runtime'] : []),
    delivered.join(', '),
    ...(kept.length === 0 ? [] : [`only for new machines: ${kept.join(', ')}`]),
  ].join('; ');
  return { effect: 'needs apply.sh', ...(note === '' ? {} : { note }) };
}

/** A running host keeps the config of its first boot, but the runbook changes this one setting. */
function rebootsEffect(entries: readonly string[]): Verdict | undefined {
  if (!entries.some((entry) => entry === LOCKSMITH || entry === ZINCATI_FILE)) return undefined;
  const note = `${entries.join(', ')}; update-hosts turns automatic reboots off, unless the program allows them`;
  return { effect: 'new machines only', note };
}
