/** A host that somebody has set up by hand: two cards with other names, a banner, chrony, and no CA certificates or cloud-init. */
import { join } from 'node:path';

import { write } from './files';
import type { Host } from './host';

/** The card on the lab's network, and one for another network. */
export const USED_CARDS = ['enp2s0', 'enp1s0'] as const;

/** Its netplan. As in a VM behind NAT, the default route is on the card that the cluster does not use. */
export function usedEthernets(address: string, nameserver: string): object {
  return {
    [USED_CARDS[0]]: { addresses: [`${address}/24`], nameservers: { addresses: [nameserver] } },
    [USED_CARDS[1]]: { addresses: ['192.168.122.15/24'], routes: [{ to: '0.0.0.0/0', via: '192.168.122.1' }] },
  };
}

/** Changes a stock host that has booted. */
export async function makeUsed(host: Host): Promise<void> {
  const put = (path: string, text: string) => write(join(host.disk, path), text);
  put('etc/issue.net', '/------------------------\\\n| Authorized access only |\n');
  put('etc/ssh/sshd_config.d/banner.conf', 'Banner /etc/issue.net\n');
  // The clock is the machine's, so chrony must never adjust it.
  put('etc/default/chrony', 'DAEMON_OPTS="-x"\n');
  put('etc/systemd/system/chrony.service.d/lab.conf', '[Service]\nCapabilityBoundingSet=~CAP_SYS_TIME\n');
  const apt = 'DEBIAN_FRONTEND=noninteractive apt-get --yes -o Dpkg::Options::=--force-confold';
  await host.exec(
    [
      'set -e',
      'cloud-init status --wait || [ $? = 2 ]',
      `${apt} update`,
      `${apt} install --no-install-recommends chrony ca-certificates- openssl-`,
      'dpkg --purge ca-certificates',
      "sed -i '1i echo /srv/backup: not mounted' /home/ops/.bashrc",
      'systemctl restart ssh',
    ].join('\n'),
  );
}
