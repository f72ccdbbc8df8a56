/** The disk of an unmodified Debian host, which cloud-init sets up for SSH. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { bootstrapDebian, mirrorPackages, SUITES } from './debian';
import type { DebianRelease } from './debian';
import { createDisk } from './disk';
import { link, write } from './files';
import type { Host } from './host';
import type { Lab } from './lab';
import { usedEthernets } from './used-host';

/** About what Debian's cloud image has, without the kernel and the boot loader. */
const IMAGE = [
  ...['systemd', 'systemd-sysv', 'dbus', 'udev', 'libpam-systemd', 'openssh-server', 'sudo', 'cloud-init'],
  ...['netplan.io', 'systemd-resolved', 'systemd-timesyncd', 'unattended-upgrades', 'ca-certificates', 'curl'],
  ...['iproute2', 'procps', 'kmod', 'socat', 'less'],
  // cloud-init needs it through a virtual package, and debootstrap does not resolve those.
  'python3-cffi-backend',
];

/** What the hosts can install. */
const MIRROR = [
  ...['containerd', 'runc', 'containernetworking-plugins', 'haproxy', 'keepalived', 'iptables', 'nftables'],
  ...['conntrack', 'ethtool', 'needrestart'],
  // For a used host.
  ...['chrony', 'ca-certificates', 'openssl'],
  // For data disks.
  ...['fdisk', 'xfsprogs', 'e2fsprogs', 'cloud-guest-utils'],
];

/** How a stock host differs from the default. */
export interface StockOptions {
  /** @default '13' */
  readonly debian?: DebianRelease;
  /** Its user data. The default creates the user `ops` with the lab's key and sudo. */
  readonly userData?: string;
  /** Whether it is a host that somebody has set up by hand: see used-host.ts. */
  readonly isUsed?: boolean;
  /** The subnet of a host in a cloud. The default is the lab's network. */
  readonly subnet?: { readonly gateway: string; readonly prefixLength: number };
}

/** Serves the packages that stock hosts can install. Returns their image, and the path of the repository. */
export async function publishStockPackages(
  lab: Lab,
  debian: DebianRelease = '13',
): Promise<{ image: string; repository: string }> {
  const image = await bootstrapDebian(debian, IMAGE);
  const repository = `debian/${SUITES[debian]}`;
  link(join(lab.servers.files, repository), await mirrorPackages(image, MIRROR));
  return { image, repository };
}

export async function createStockDisk(lab: Lab, host: Host, options: StockOptions): Promise<void> {
  const { userData = defaultUserData(lab), subnet } = options;
  const { image, repository } = await publishStockPackages(lab, options.debian);
  await createDisk(host, image);

  const { gateway } = lab.network;
  const eth0 = {
    addresses: [`${host.address}/${subnet?.prefixLength ?? 24}`],
    routes: [{ to: '0.0.0.0/0', via: subnet?.gateway ?? gateway }],
    nameservers: { addresses: [gateway] },
  };
  const ethernets = options.isUsed === true ? usedEthernets(host.address, gateway) : { eth0 };
  const seed = join(host.disk, 'var/lib/cloud/seed/nocloud');
  write(join(seed, 'meta-data'), JSON.stringify({ 'instance-id': host.instanceId, 'local-hostname': host.name }));
  write(join(seed, 'network-config'), JSON.stringify({ version: 2, ethernets }));
  write(join(seed, 'user-data'), userData, 0o600);
  // cloud-init must not look for a metadata service, or resize the disk, which is the machine's.
  const settings = {
    datasource_list: ['NoCloud', 'None'],
    growpart: { mode: 'off' },
    resize_rootfs: false,
    apt: { preserve_sources_list: true },
    // Debian's cloud images have this setting. Other hosts get it from their user data.
    ...(subnet !== undefined && { manage_etc_hosts: true }),
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`);
  write(join(host.disk, 'etc/cloud/cloud.cfg.d/99-lab.cfg'), lines.join(''));
  write(join(host.disk, 'etc/apt/sources.list'), `deb [trusted=yes] http://${gateway}/${repository} ./\n`);
  write(join(host.disk, 'etc/default/locale'), 'LANG=C.UTF-8\n');
  write(join(host.disk, 'etc/machine-id'), '');
}

function defaultUserData(lab: Lab): string {
  const keys = [readFileSync(lab.ssh.publicKey, 'utf8').trim()];
  const user = { name: 'ops', shell: '/bin/bash', sudo: 'ALL=(ALL) NOPASSWD:ALL', ssh_authorized_keys: keys };
  return `#cloud-config\n${JSON.stringify({ manage_etc_hosts: true, users: [user] })}`;
}
