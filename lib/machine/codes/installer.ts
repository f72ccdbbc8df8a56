import { defineFinding } from '../../core/finding-type';

/** Codes of hosts that an installer sets up. */
export const INSTALLER = {
  notDeliverable: defineFinding('machine', {
    code: 'KV5650',
    level: 'error',
    title: 'the installer cannot deliver a part of the machine config',
    explanation:
      'On Debian and Ubuntu, a script sets up a host that is already running. It installs packages, and writes files, ' +
      'directories, symbolic links and units. It does not change disks, users, the network or the boot loader.',
    fix: 'remove the part, and set this up when you install the operating system',
    source: 'kvorum',
  }),
  needsInstaller: defineFinding('machine', {
    code: 'KV5651',
    level: 'error',
    title: 'an option needs an installer, but the system boots from an Ignition config',
    explanation:
      'These systems have a read-only /usr and no package manager, and Ignition needs every checksum in advance.',
    fix: 'use MachineOs.debian() or MachineOs.ubuntu(), or choose another source for the software',
    source: 'kvorum',
  }),
  noIgnition: defineFinding('machine', {
    code: 'KV5652',
    level: 'error',
    title: 'an Ignition config is needed, but the system is set up by an installer',
    explanation: 'Debian and Ubuntu do not read Ignition configs. They are supported on existing hosts only.',
    fix: 'use ExistingHosts without `platform` and `pointer`, or a system that boots from Ignition',
    source: 'kvorum',
  }),
} as const;
