import { defineFinding } from '../../core/errors/finding-type';

/** Codes for hosts that an installer sets up. */
export const INSTALLER = {
  notDeliverable: defineFinding('machine', {
    code: 'KV5650',
    level: 'error',
    title: 'the installer cannot deliver a part of the machine config',
    explanation:
      'On Debian and Ubuntu, a script sets up a host that is already running. It sets up packages, files, ' +
      'directories, symbolic links, units and users. It formats and mounts a DataDisk. It does not set up RAID, ' +
      'encryption, swap or the boot loader. HostNetwork works only on libvirt, where cloud-init applies it.',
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
    explanation: 'Debian and Ubuntu do not read Ignition configs.',
    fix: 'remove the option, or use a system that boots from Ignition',
    source: 'kvorum',
  }),
  noLogin: defineFinding('machine', {
    code: 'KV5655',
    level: 'error',
    title: 'the installer could not log in to a new machine',
    explanation:
      'A cloud image has no SSH key and no password. cloud-init creates only the users of the program, and the ' +
      'installer needs one that can log in with a key and become root without a password.',
    fix: 'add a LoginUser with `sshAuthorizedKeys`, and SudoRules with `noPassword` for it, to `parts`',
    source: 'kvorum',
  }),
} as const;
