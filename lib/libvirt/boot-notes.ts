import type { Domain } from './domain';
import type { Settings } from './libvirt-hosts-props';

/** The section of `BOOT.md` about libvirt. A host whose first boot has failed cannot be reached by SSH. */
export function bootNotes({ hypervisors }: Settings, domains: readonly Domain[]): readonly string[] {
  const uris = new Map(hypervisors.map(({ name, uri }) => [name, uri.replaceAll("'", "'\\''")]));
  return [
    '## On libvirt',
    '',
    '1. Run `libvirt/prepare-hypervisor.sh NAME` as root on each hypervisor.',
    '2. `libvirt/apply.sh` creates the machines, gives each its config, and starts them.',
    '3. `libvirt/apply.sh --erase-configs` waits until they have joined, and erases the configs from the hypervisors.',
    '',
    'If a host does not answer at its address, watch its console. Ctrl+] leaves it.',
    '',
    '```sh',
    ...domains.map(({ name, hypervisor }) => `virsh -c '${uris.get(hypervisor)}' console ${name}`),
    '```',
    '',
    'Ignition runs only at the first boot. After a failed one, correct the program, run it, and give the host a new machine:',
    '`libvirt/apply.sh --replace HOST`. While the cluster is still forming, a master also needs `--force`.',
  ];
}
