import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { IMachine } from '../../machine/config/machine';
import { addBakeryExtension, disableDropIn } from '../../machine/downloads/bakery';
import type { ReleaseDownload } from '../../machine/downloads/release';
import { requestPackages } from '../../machine/installer/requests';
import { SystemdCommand } from '../../systemd/command';
import { SystemdDropIn, SystemdUnit } from '../../systemd/unit';
import type { SystemdSections } from '../../systemd/unit-props';
import { BALANCER } from '../codes';
import { addContainer } from './container-unit';
import type { BalancerProgram, BalancerPrograms } from '../programs';

/** The systemd unit of haproxy or keepalived on a machine. */
export interface ProgramUnit {
  readonly program: BalancerProgram;
  /** The description of the unit, if the image has no unit. */
  readonly description: string;
  /** The unit settings that apply wherever the binary comes from. */
  readonly sections: SystemdSections;
  /** The user that it needs in addition to root, unless it comes with its own. */
  readonly user: string;
  /** The program and its arguments, in a container or from an extension. */
  readonly command: readonly string[];
  /** Files that a container reads. */
  readonly files: readonly string[];
  /** Capabilities that a container needs. */
  readonly capabilities: readonly string[];
  /** The number of open files that a container needs. */
  readonly openFiles: number;
}

/** Reports a binary that has no container image or extension. */
export function validateImage(
  { images, _extensions }: BalancerPrograms,
  program: BalancerProgram,
): readonly Diagnostic[] {
  if (_extensions !== undefined && _extensions[program] === undefined) {
    const fix = `set the release: BalancerPrograms.bakery({ ${program}: { version: ... } })`;
    return [problem(BALANCER.noPrograms, 'programs', `there is no ${program} extension`, { fix })];
  }
  if (images === undefined || images[program] !== undefined) return [];
  const more = { fix: `set the image: BalancerPrograms.container({ ${program}: ... })` };
  return [problem(BALANCER.noPrograms, 'programs', `there is no image of ${program}`, more)];
}

/** Adds the unit: a drop-in for the image's or package's unit, or our own unit for a container or an extension. */
export function addProgramUnit(machine: IMachine, programs: BalancerPrograms, unit: ProgramUnit): void {
  const { program, sections } = unit;
  const name = `${program}.service`;
  const image = programs.images?.[program];
  const extension = programs._extensions?.[program];
  if (image !== undefined) {
    addOwnUnit(machine, unit, addContainer(machine, { ...unit, name: program, image }));
    return;
  }
  if (programs._source === 'packages') {
    requestPackages(machine, 'BalancerPrograms.packages()', [program]);
  } else if (!OF_EVERY_IMAGE.includes(unit.user) && machine.os.setup !== 'installer') {
    // Packages create their users on installation, but Ignition image builds do not run package scripts.
    machine.addUser({ name: unit.user, system: true, noCreateHome: true, shell: '/usr/sbin/nologin' });
  }
  if (extension !== undefined) {
    addOwnUnit(machine, unit, addExtension(machine, unit, extension));
    return;
  }
  machine.addUnit(new SystemdUnit({ name, enabled: true }));
  machine.addDropIn(new SystemdDropIn({ of: name, name: '10-always', ...sections }));
}

/** The extension's own unit is not used: it does not exist yet when the first boot starts, so no unit could wait for it. */
function addExtension(machine: IMachine, unit: ProgramUnit, release: ReleaseDownload): SystemdSections {
  const { program, user } = unit;
  const version = program === 'keepalived' ? `v${release.version}` : release.version;
  addBakeryExtension(machine, { name: program, version, source: release, before: [`${program}.service`] });
  if (program === 'keepalived') {
    // These drop-ins are disabled: the first would replace the command, and the second would undo `systemctl stop`.
    disableDropIn(machine, 'keepalived.service.d/10-keepalived.conf');
    disableDropIn(machine, 'multi-user.target.d/10-keepalived.conf');
  }
  // The binaries are static and read only /etc/passwd, but Flatcar keeps its own users, such as nobody, in /usr.
  const copyUser = `grep -q ^${user}: /etc/passwd || getent passwd ${user} >> /etc/passwd`;
  return {
    service: {
      Type: 'exec',
      ExecStartPre: [SystemdCommand.of(['/bin/sh', '-c', copyUser])],
      ExecStart: [SystemdCommand.of([`/usr/bin/${program}`, ...unit.command.slice(1)])],
      KillMode: 'mixed',
    },
  };
}

function addOwnUnit(machine: IMachine, { program, description, sections }: ProgramUnit, own: SystemdSections): void {
  // The first start pulls the image, or waits for the download.
  const units = (key: 'Wants' | 'After'): readonly string[] => [
    ...(sections.unit?.[key] ?? ['network-online.target']),
    ...(own.unit?.[key] ?? []),
  ];
  machine.addUnit(
    new SystemdUnit({
      name: `${program}.service`,
      enabled: true,
      unit: { Description: description, ...sections.unit, Wants: units('Wants'), After: units('After') },
      service: { ...own.service, ...sections.service },
      install: { WantedBy: ['multi-user.target'] },
    }),
  );
}

const OF_EVERY_IMAGE = ['root', 'nobody'];
