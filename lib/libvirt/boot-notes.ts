import type { Domain } from './domain';
import { hasSerialConsole } from './domain-xml';
import type { Settings } from './libvirt-hosts-props';

const STEPS = {
  ignition: [
    '2. `libvirt/apply.sh` creates the machines, gives each its config, and starts them.',
    '3. `libvirt/apply.sh --erase-configs` waits until they have joined, and erases the configs from the hypervisors.',
  ],
  installer: [
    '2. `libvirt/apply.sh` creates and starts the machines. cloud-init gives them their users and network, and no key of the cluster.',
    '3. Once they answer on SSH, `hosts/apply.sh` installs them: see below.',
  ],
} as const;

/** The libvirt section of `BOOT.md`. A host whose first boot has failed cannot be reached over SSH. */
export function bootNotes({ hypervisors, os }: Settings, domains: readonly Domain[]): readonly string[] {
  const uris = new Map(hypervisors.map(({ name, uri }) => [name, uri.replaceAll("'", "'\\''")]));
  const isSerial = hasSerialConsole(os);
  return [
    '## On libvirt',
    '',
    '1. Run `libvirt/prepare-hypervisor.sh NAME` as root on each hypervisor.',
    ...STEPS[os.setup],
    '',
    isSerial
      ? 'If a host does not answer at its address, watch its console. Ctrl+] leaves it.'
      : 'If a host does not answer at its address, look at its screen. This system prints nothing on the serial console.',
    '',
    '```sh',
    ...domains.map(
      ({ name, hypervisor }) => `virsh -c '${uris.get(hypervisor)}' ${isSerial ? 'console' : 'screenshot'} ${name}`,
    ),
    '```',
    '',
    `${os.setup === 'ignition' ? 'Ignition' : 'cloud-init'} runs only at the first boot. After a failed one, correct the program, run it, and give the host a new machine:`,
    '`libvirt/apply.sh --replace HOST`. While the cluster is still forming, a master also needs `--force`.',
  ];
}
