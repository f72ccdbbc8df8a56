import type { ShapeFault } from '../core/check-shape';
import { fault } from '../core/fault';
import type { IMachine } from '../machine/config/machine';
import { requestPackages } from '../machine/installer/requests';
import { SystemdDropIn, SystemdUnit } from '../systemd/unit';
import type { SystemdSections } from '../systemd/unit-props';
import { BALANCER } from './codes';
import { containerService } from './container-unit';
import type { BalancerProgram, BalancerPrograms } from './programs';

/** A program of a balancer as a unit of a machine. */
export interface ProgramUnit {
  readonly program: BalancerProgram;
  /** The description of the unit, where there is none in the image. */
  readonly description: string;
  /** The settings of its unit, wherever the program comes from. */
  readonly sections: SystemdSections;
  /** The user that it needs beside root, where it does not bring its own. */
  readonly user: string;
  /** The program and its arguments, in a container. */
  readonly command: readonly string[];
  /** Files that a container reads. */
  readonly files: readonly string[];
  /** Capabilities that a container needs. */
  readonly capabilities: readonly string[];
}

/** The fault of containers without an image of a program. */
export function imageFaults({ images }: BalancerPrograms, program: BalancerProgram): readonly ShapeFault[] {
  if (images === undefined || images[program] !== undefined) return [];
  const more = { fix: `set the image: BalancerPrograms.container({ ${program}: ... })` };
  return [fault(BALANCER.noPrograms, 'programs', `there is no image of ${program}`, more)];
}

/** Adds the unit: that of the image with a drop-in, or one that runs a container. */
export function addProgramUnit(machine: IMachine, { images, _arePackages }: BalancerPrograms, unit: ProgramUnit): void {
  const { program, sections } = unit;
  const name = `${program}.service`;
  const image = images?.[program];
  if (image === undefined) {
    if (_arePackages) {
      requestPackages(machine, 'BalancerPrograms.packages()', [program]);
    } else if (!OF_EVERY_IMAGE.includes(unit.user) && machine.os.setup !== 'installer') {
      // Packages create their users when they are installed, but builds of Ignition images do not run their scripts.
      machine.addUser({ name: unit.user, system: true, noCreateHome: true, shell: '/usr/sbin/nologin' });
    }
    machine.addUnit(new SystemdUnit({ name, enabled: true }));
    machine.addDropIn(new SystemdDropIn({ of: name, name: '10-always', ...sections }));
    return;
  }
  const { command, files, capabilities } = unit;
  const service = containerService({ name: program, image, command, files, capabilities }, machine.os.images);
  machine.addUnit(
    new SystemdUnit({
      name,
      enabled: true,
      // The first start pulls the image.
      unit: { Description: unit.description, Wants: ONLINE, After: ONLINE, ...sections.unit },
      service: { ...service, ...sections.service },
      install: { WantedBy: ['multi-user.target'] },
    }),
  );
}

const ONLINE = ['network-online.target'];
const OF_EVERY_IMAGE = ['root', 'nobody'];
