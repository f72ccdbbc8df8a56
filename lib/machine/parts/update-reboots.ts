import { LABEL_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { either, integer, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { SystemdDropIn, SystemdUnit } from '../../systemd/unit';
import type { IMachine, IMachinePart } from '../config/machine';
import type { MachineOs } from '../config/machine-os';
import { LOCKSMITH } from '../config/system-traits';
import { FileText } from '../entries/file-text';

/** A day of the week. */
export type RebootDay = 'Mon' | 'Tue' | 'Wed' | 'Thu' | 'Fri' | 'Sat' | 'Sun';

/** The time of the week in which a machine may reboot for an update. */
export interface RebootWindow {
  /** The day on which it begins. */
  readonly day: RebootDay;
  /** The time at which it begins, in UTC, for example `03:00`. */
  readonly start: string;
  /**
   * Its length in minutes, 10 to 720.
   *
   * @default 60
   */
  readonly minutes?: number;
}

/** Props of `UpdateReboots`. */
export interface UpdateRebootsProps {
  /** When the machine may reboot automatically: in a weekly window, `never`, or `always`, as soon as it has an update. */
  readonly window: RebootWindow | 'never' | 'always';
  /**
   * The name of the part.
   *
   * @default update-reboots
   */
  readonly name?: string;
}

/** The days of the week, in order. */
export const REBOOT_DAYS: readonly RebootDay[] = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

/** The schema of `RebootWindow`. */
export const REBOOT_WINDOW = object<RebootWindow>({
  day: required(oneOf<RebootDay>(REBOOT_DAYS)),
  start: required(text({ pattern: /^(?:[01]\d|2[0-3]):[0-5]\d$/, form: 'hours and minutes, for example 03:00' })),
  minutes: optional(integer({ min: 10, max: 720, unit: 'minutes' })),
});

const PROPS = object<UpdateRebootsProps>({
  window: required(either(oneOf(['never', 'always']), REBOOT_WINDOW)),
  name: optional(text(LABEL_PATTERN)),
});

/** The setting that the part claims: `never`, `always`, or a window as `Mon 03:00 60`. */
export const REBOOT_SETTING = 'the time of reboots for updates';

/** The file that the part writes for Zincati. */
export const ZINCATI_FILE = '/etc/zincati/config.d/90-reboots.toml';

/** The unit that reboots a system for updates; undefined if none is known to be enabled. */
export function rebootUnitOf(os: MachineOs): string | undefined {
  return os._traits.rebootUnit;
}

/**
 * Declares the machine's position among machines that must not reboot together.
 *
 * @param group What they share, for example their virtual address.
 */
export function claimRebootTurn(machine: IMachine, group: string, turn: number): void {
  machine.claimSetting(`the turn to reboot among the hosts of ${group}`, { type: 'reboot-turn', turn });
}

/**
 * Controls when a machine reboots for updates of Flatcar or Fedora CoreOS. ALT Container OS gets the same Zincati
 * settings as Fedora CoreOS.
 *
 * Without this part, the hosts of a cluster reboot only in its runbooks. Other hosts of a virtual address, and external
 * etcd members, reboot on different days, from 01:00 to 02:00 UTC. Any other machine reboots as soon as it has an update.
 */
export class UpdateReboots implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly window: Required<RebootWindow> | 'never' | 'always';

  /** @throws KV12xx for an invalid window. */
  public constructor(props: UpdateRebootsProps) {
    const { window, name = 'update-reboots' } = checkProps('', PROPS, props);
    this.name = name;
    this.window = typeof window === 'string' ? window : { ...window, minutes: window.minutes ?? 60 };
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { window } = this;
    if (machine.os.setup === 'installer') return;
    machine.claimSetting(
      REBOOT_SETTING,
      typeof window === 'string' ? window : `${window.day} ${window.start} ${window.minutes}`,
    );
    if (window === 'always') return;
    if (machine.os.variant === 'fcos') {
      const contents = FileText.toml({ updates: window === 'never' ? { enabled: false } : periodic(window) });
      machine.addFile({ path: ZINCATI_FILE, overwrite: true, contents, mode: 0o644 });
    } else if (window === 'never') {
      // Mask the unit instead of writing update.conf, which the user's program may need for the update channel and
      // server.
      machine.addUnit(new SystemdUnit({ name: LOCKSMITH, masked: true }));
    } else {
      const Environment = {
        TZ: 'UTC',
        LOCKSMITHD_REBOOT_WINDOW_START: `${window.day} ${window.start}`,
        LOCKSMITHD_REBOOT_WINDOW_LENGTH: `${window.minutes}m`,
      };
      machine.addDropIn(new SystemdDropIn({ of: LOCKSMITH, name: '50-window', service: { Environment } }));
    }
  }
}

function periodic({ day, start, minutes }: Required<RebootWindow>): object {
  return { strategy: 'periodic', periodic: { window: [{ days: [day], start_time: start, length_minutes: minutes }] } };
}
