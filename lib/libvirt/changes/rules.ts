import { isNewMachine } from '../../changes/compare/deliveries';
import { needsRunbook, shrinks } from '../../changes/compare/field-effects';
import type { PlatformRules, Records, RowDelivery } from '../../changes/compare/platform-rules';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { LIBVIRT_SCRIPT, MACHINE } from '../../changes/lock/tracked-fields';
import { isUnknown } from '../../changes/lock/unknown-parts';
import type { DraftRow } from '../../changes/target';

const CHANGE_MACHINES = needsRunbook('change-machines');

/** How machines on libvirt react to changes. */
export const LIBVIRT_RULES = {
  fieldEffects: {
    'restarts machines': CHANGE_MACHINES,
    'grows disks': (before, after) =>
      after === undefined || shrinks(before, after)
        ? { effect: 'refused', note: 'a disk can only grow' }
        : CHANGE_MACHINES,
    'replaces lost masters': needsRunbook('replace-master'),
  },
  // The scripts repeat what other rows report.
  hidesFile: (key, hasOtherRows, records) =>
    LIBVIRT_SCRIPT.test(key) && (isNewToRecord(key, records) || (hasOtherRows && !createsWorkers(key, records))),
  delivery,
} satisfies PlatformRules;

function isNewToRecord(key: string, { before }: Records): boolean {
  return isUnknown(before, 'libvirtScripts') && !Object.hasOwn(before.objects, key);
}

/** Whether this is the script that creates a worker whose own row is delivered by the installer, afterwards. */
function createsWorkers(key: string, records: Records): boolean {
  const { hosts, fields } = records.after;
  const isNewWorker = (host: string): boolean => hosts[host]!.role === 'worker' && isNewMachine(records, host);
  // Only machines with an installer get their network from cloud-init.
  return (
    key.endsWith('/apply.sh') &&
    Object.keys(hosts).some((host) => isNewWorker(host) && Object.hasOwn(fields, `${MACHINE}/${host} network`))
  );
}

function delivery({ target, property, effect }: DraftRow, records: Records): RowDelivery | undefined {
  const { type, name: key } = target;
  if (type !== 'object' || effect === 'needs a runbook' || effect === 'needs apply.sh') return undefined;
  if (LIBVIRT_SCRIPT.test(key)) {
    if (key.endsWith('/apply.sh')) return { delivery: 'stack' };
    return { delivery: 'person', note: 'run it as root on each hypervisor' };
  }
  const isDomain = kindOf(key) === MACHINE && Object.hasOwn(records.after.fields, `${key} domain`);
  if (isDomain && property === undefined) return isNewMachine(records, nameOf(key)) ? { delivery: 'stack' } : undefined;
  return (isDomain || key === 'libvirt') && effect !== 'new machines only' ? { delivery: 'stack' } : undefined;
}
