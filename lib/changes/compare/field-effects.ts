import type { ChangeEffect } from '../change';
import type { RecordedField } from '../lock/cluster-record';
import { sorted } from '../lock/lock-text';
import { obstacleLabel } from '../lock/stored-values';

/** The effect of a change of one field. */
export interface Verdict {
  readonly effect: ChangeEffect;
  readonly runbook?: string;
  readonly note?: string;
}

const REFUSED: Verdict = { effect: 'refused' };

/** Judges another value of a field. One of the two may be absent. */
export function judgeField(before: RecordedField | undefined, after: RecordedField | undefined): Verdict {
  const { change } = (after ?? before)!;
  // What stands in the way is in the cluster, and not in the program that wants something else.
  const { obstacle } = (before ?? after)!;
  if (obstacle !== undefined) return { effect: 'unknown', note: obstacleLabel(obstacle) };
  switch (change) {
    case 'refused':
      return REFUSED;
    case 'refused once set':
      return (before?.value ?? null) === null || after === undefined ? { effect: 'in place' } : REFUSED;
    case 'stays on':
      return before?.value === true
        ? { ...REFUSED, note: 'it cannot be switched off again' }
        : { effect: 'restarts the control plane', note: 'it cannot be switched off again' };
    case 'upgrades Kubernetes':
      return judgeUpgrade('upgrade-kubernetes', before?.value, after?.value);
    case 'upgrades Deckhouse':
      return judgeUpgrade('upgrade-deckhouse', before?.value, after?.value);
    case 'upgrades Deckhouse on LTS':
      return judgeUpgrade('upgrade-deckhouse', before?.value, after?.value, 10);
    case 'changes the members of etcd':
      return { effect: 'needs a runbook', runbook: 'change-etcd-servers' };
    case 'rotates the encryption key':
      return { effect: 'needs a runbook', runbook: 'rotate-encryption-key' };
    case 'is set when the cluster is made':
      return { effect: 'needs a runbook', runbook: 'reconfigure-control-plane' };
    case 'taints nodes':
      return after?.value === 'NoExecute'
        ? { effect: 'in place', note: 'Pods that do not tolerate the taint are evicted at once' }
        : { effect: 'in place' };
    case 'needs reboots':
      return { effect: 'in place', note: 'Pods may be unreachable until you have rebooted all nodes' };
    case 'restarts the control plane and kubelet':
      return { effect: 'restarts the control plane', note: 'kubelet restarts, too, if it reads the value' };
    case 'restarts the control plane, for new Pods':
      return { effect: 'restarts the control plane', note: 'Pods keep the old value until you restart them' };
    case 'scales masters':
      return { effect: 'needs a runbook', runbook: 'scale-masters' };
    case 'replaces masters':
      return { effect: 'needs a runbook', runbook: 'rebuild-masters' };
    case 'new clusters only':
      return { effect: 'in place', note: 'read only when a cluster is made' };
    case 'new machines only':
    case 'by hand':
    case 'refused by Terraform':
      return { effect: change };
    case 'stops':
      return { effect: 'stops machines' };
    case 'replaces':
      return { effect: 'replaces resources' };
    case 'replaces when smaller':
      return { effect: Number(after?.value) < Number(before?.value) ? 'replaces resources' : 'in place' };
    case 'grows while it is off':
      return Number(after?.value) < Number(before?.value)
        ? { effect: 'refused by Terraform' }
        : { effect: 'by hand', note: 'stop the machine, apply, start it: one master at a time' };
    case 'restarts machines':
      return { effect: 'needs a runbook', runbook: 'change-machines' };
    case 'grows disks':
      return after === undefined || Number(after.value) < Number(before?.value)
        ? { ...REFUSED, note: 'a disk can only grow' }
        : { effect: 'needs a runbook', runbook: 'change-machines' };
    case 'replaces lost masters':
      return { effect: 'needs a runbook', runbook: 'replace-master' };
    case 'moves masters':
      return { effect: 'needs a runbook', runbook: 'rebuild-masters' };
    case 'moves nodes':
      return { effect: 'replaces nodes' };
    case 'places machines':
      return { effect: 'unknown' };
    case 'changes public addresses':
      return judgeAddresses(before?.value, after?.value);
    case 'in place':
    case 'unknown':
    case 'adds or removes nodes':
    case 'replaces nodes':
    case 'disrupts nodes':
    case 'restarts kubelet':
    case 'restarts the control plane':
      return { effect: change };
  }
}

/** Each machine has the address at its place in the list. */
function judgeAddresses(before: unknown, after: unknown): Verdict {
  const [from, to] = [before, after].map((value) => (Array.isArray(value) ? (value as readonly unknown[]) : []));
  const changed = from!.some((address, i) => address !== to![i]);
  if (!changed) return { effect: 'in place', note: 'machines that exist keep their addresses' };
  const isFatal = from!.some((address, i) => address === 'Auto' && to![i] !== 'Auto');
  return isFatal
    ? { effect: 'unknown', note: 'before Deckhouse 1.77.3, dhctl cannot take an address `Auto` back' }
    : { effect: 'in place' };
}

/** @param most How many minor versions it may go up at once. */
function judgeUpgrade(runbook: string, before: unknown, after: unknown, most = 1): Verdict {
  const [from, to] = [minorOf(before), minorOf(after)];
  // A release of the platform chooses it, and upgrades by itself.
  if (from === undefined || to === undefined) return { effect: 'disrupts nodes' };
  if (to < from || (to === from && patchOf(after) < patchOf(before))) {
    return { ...REFUSED, note: 'a version that is older than the data cannot read them' };
  }
  if (to > from + most) {
    const limit = most === 1 ? 'one minor version' : `${most} minor versions`;
    return { ...REFUSED, note: `${limit} at a time: 1.${from + most} comes first` };
  }
  return { effect: 'needs a runbook', runbook };
}

const VERSION = /^1\.(\d+)(?:\.(\d+))?$/;

function minorOf(version: unknown): number | undefined {
  const minor = VERSION.exec(String(version))?.[1];
  return minor === undefined ? undefined : Number(minor);
}

function patchOf(version: unknown): number {
  return Number(VERSION.exec(String(version))?.[2] ?? 0);
}

/** Whether two values of JSON are the same, whatever the order of their keys. */
export function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));
}
