import { toResource } from '../entries/content';
import type { MachineEntries } from '../entries/entries';
import type { MergedEntry } from '../entries/entry';
import type { RebootWindow, UpdateRebootsProps } from '../parts/update-reboots';
import { REBOOT_DAYS, REBOOT_SETTING, rebootUnitOf } from '../parts/update-reboots';
import type { IMachinePart } from './machine';
import type { MachineOs } from './machine-os';

/** Declares that a runbook updates the machine, so that it need not reboot automatically. */
export const UPDATED_BY_RUNBOOK: IMachinePart = {
  name: 'updated-by-runbook',
  bind: (machine) => machine.claimSetting('updates by a runbook', { type: 'updated-by-runbook' }),
};

/**
 * When a machine reboots for updates if the program does not say. Without a runbook it has to reboot automatically, or
 * it would never be patched, so machines that back each other up take turns.
 *
 * @returns Undefined if the program has chosen, or if the machine may reboot at any time.
 */
export function defaultReboots(os: MachineOs, entries: MachineEntries): UpdateRebootsProps['window'] | undefined {
  if (rebootUnitOf(os) === undefined || hasOwnStrategy(os, entries)) return undefined;
  if (entries.facts('updated-by-runbook').length > 0) return 'never';
  const turn = findEtcdTurn(entries) ?? entries.facts('reboot-turn')[0]?.turn;
  return turn === undefined ? undefined : windowOfTurn(turn);
}

/** In minutes after midnight, UTC. */
const FIRST_START = 60;
/** An hour for the window, and half an hour to come back. */
const MINUTES_APART = 90;

/** A day between two machines leaves time to notice a bad release. */
function windowOfTurn(turn: number): RebootWindow {
  const minutes = (FIRST_START + Math.floor(turn / REBOOT_DAYS.length) * MINUTES_APART) % (24 * 60);
  const start = [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':');
  return { day: REBOOT_DAYS[turn % REBOOT_DAYS.length]!, start };
}

/** The position of the machine's etcd member among the names of all members. Undefined if it runs none. */
function findEtcdTurn(entries: MachineEntries): number | undefined {
  const text = textOf(entries, /^etcd[^/]*\.service$/, /\/etcd\.(?:service|yaml)$/);
  const [name, cluster] = ['name', 'initial-cluster'].map(
    (flag) => new RegExp(`--${flag}=([^\\s"'\\\\]+)`).exec(text)?.[1],
  );
  const names = (cluster?.split(',') ?? []).map((member) => member.split('=')[0]).sort();
  return names.length > 1 && names.includes(name) ? names.indexOf(name) : undefined;
}

const UPDATERS = /^(?:locksmithd|update-engine|zincati)\.service$/;
const THEIR_FILES = /^\/etc\/(?:(?:flatcar|coreos)\/update\.conf$|zincati\/config\.d\/)/;
const STRATEGY = /REBOOT_STRATEGY=|REBOOT_WINDOW_START|SERVER=\W*disabled|enabled *= *false|strategy *=/;

function hasOwnStrategy(os: MachineOs, entries: MachineEntries): boolean {
  const isSwitched = ({ key, value }: MergedEntry): boolean =>
    UPDATERS.test(key) &&
    (value.mask === true || value.enabled === false || (key === rebootUnitOf(os) && value.enabled === true));
  return (
    entries.has('settings', REBOOT_SETTING) ||
    entries.ofKind('units').some(isSwitched) ||
    STRATEGY.test(textOf(entries, UPDATERS, THEIR_FILES))
  );
}

/** The contents of some units and files, as one string to search. */
function textOf(entries: MachineEntries, names: RegExp, paths: RegExp): string {
  const units = entries.ofKind('units').filter(({ key }) => names.test(key));
  const files = entries.ofKind('files').filter(({ key }) => paths.test(key));
  const contents = files.flatMap(({ value }) => [value.contents ?? [], value.append ?? []].flat());
  return JSON.stringify([units.map(({ value }) => value), contents.map((one) => toResource(one, () => ''))]);
}
