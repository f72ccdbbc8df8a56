import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { IMachinePart } from '../../machine/config/machine';
import type { MachineConfig } from '../../machine/config/machine-config';
import type { RebootDay } from '../../machine/parts/update-reboots';
import { REBOOT_DAYS, REBOOT_SETTING, rebootUnitOf, UpdateReboots } from '../../machine/parts/update-reboots';
import { CLUSTER } from '../facts/codes/cluster';
import type { ClusterPlan } from '../props/cluster-plan';

const DAY = 24 * 60;
const WEEK = 7 * DAY;
/** The minutes that a master may need to come back from a reboot at the end of its window. */
const RETURN = 15;

/** The part that sets when a master reboots for updates. A day between two masters leaves time to notice a bad release. */
export function rebootParts(
  { props: { masterReboots }, masters }: ClusterPlan,
  master: string,
): readonly IMachinePart[] {
  if (masterReboots === undefined) return [];
  const name = 'master-reboots';
  if (masterReboots === 'runbook') return [new UpdateReboots({ name, window: 'never' })];
  const day = REBOOT_DAYS.indexOf(masterReboots.day) + masters.findIndex((one) => one.name === master);
  return [new UpdateReboots({ name, window: { ...masterReboots, day: REBOOT_DAYS[day % REBOOT_DAYS.length]! } })];
}

/** Whether the runbook updates the masters. */
export function isUpdatedByRunbook({ props, hosts }: ClusterPlan): boolean {
  const systems = hosts.filter(({ role }) => role === 'master').map(({ machine }) => machine?.os);
  return props.masterReboots === 'runbook' && systems.every((os) => os !== undefined && rebootUnitOf(os) !== undefined);
}

/** Warns about masters that can reboot for an update at the same time. */
export function rebootAdvice(masters: readonly MachineConfig[]): readonly Diagnostic[] {
  const windows = masters.flatMap((machine) => windowOf(machine) ?? []);
  const beginsIn = (one: Window, other: Window): boolean =>
    (one.start - other.start + WEEK) % WEEK < other.minutes + RETURN;
  const meeting = windows.filter((one) =>
    windows.some((other) => other !== one && (beginsIn(one, other) || beginsIn(other, one))),
  );
  if (meeting.length === 0) return [];
  const given = meeting.map(({ host }) => host).join(', ');
  return [
    problem(CLUSTER.ownReboots, 'distribution.masterReboots', 'masters can reboot for updates at the same time', {
      given,
    }),
  ];
}

/** In minutes since the beginning of the week. */
interface Window {
  readonly host: string;
  readonly start: number;
  readonly minutes: number;
}

/** A machine's reboot window. Undefined if it does not reboot automatically, or if the program sets its own strategy. */
function windowOf(machine: MachineConfig): Window | undefined {
  const { host, os } = machine;
  const setting = machine._setting(REBOOT_SETTING);
  if (setting === 'never') return undefined;
  if (setting === undefined) {
    return rebootUnitOf(os) === undefined || hasOwnStrategy(machine) ? undefined : { host, start: 0, minutes: WEEK };
  }
  const [day, hour, minute, minutes] = setting.split(/[ :]/);
  const start = REBOOT_DAYS.indexOf(day as RebootDay) * DAY + Number(hour) * 60 + Number(minute);
  return { host, start, minutes: Number(minutes) };
}

const UPDATERS = /^(?:locksmithd|update-engine|zincati)\.service$/;
const THEIR_FILES = /^\/etc\/(?:(?:flatcar|coreos)\/update\.conf$|zincati\/config\.d\/)/;
const STRATEGY =
  /REBOOT_STRATEGY=\W*(?:off|etcd-lock)|REBOOT_WINDOW_START|SERVER=disabled|enabled *= *false|fleet_lock|periodic/;

function hasOwnStrategy(machine: MachineConfig): boolean {
  const { systemd, storage } = machine.toButane();
  const units = (systemd?.units ?? []).filter(({ name }) => UPDATERS.test(name));
  const files = (storage?.files ?? []).filter(({ path }) => THEIR_FILES.test(path));
  return (
    units.some(({ mask, enabled }) => mask === true || enabled === false) ||
    STRATEGY.test(JSON.stringify([units, files]))
  );
}
