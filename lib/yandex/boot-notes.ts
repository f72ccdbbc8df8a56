import type { YandexCloudProps } from './yandex-cloud-props';

/** The section of `BOOT.md` about Yandex Cloud. */
export function bootNotes({ os, masters, publicApi = false }: YandexCloudProps): readonly string[] {
  const jump =
    (masters.publicAddresses ?? false) === false
      ? 'Add `jumpHost` unless you are in the network of the machines.'
      : 'It goes in through any master that answers at its public address.';
  const steps =
    os.setup === 'installer'
      ? [
          '1. `./apply.sh` creates the machines. cloud-init gives them their users and SSH keys, and no key of the cluster.',
          `2. \`hosts/apply.sh\` installs them: see below. Set \`user\` in the program's \`login\`. ${jump}`,
          '',
          'The etcd disk of a master outlives its machine. A new machine that finds data there is not installed until you decide:',
          '`kvorum restore --from-disk` recovers from the data, and `hosts/apply.sh --set-data-aside` moves it to `/var/lib/etcd-old`.',
        ]
      : [
          '1. `./apply.sh` creates the machines, and passes each its config in the metadata.',
          '2. `./apply.sh --erase-configs` waits until they have joined, and erases the configs. Until then, every Pod can read the',
          '   keys of its host from the metadata service. Run it again after you add or replace a machine.',
        ];
  return [
    '## In Yandex Cloud',
    '',
    ...steps,
    ...(publicApi && os.setup === 'installer'
      ? ['', 'Clients reach the API on port 6443 of the `api` address in `machines.txt`, which `apply.sh` writes.']
      : []),
  ];
}
