/** What both kinds of disk need in order to boot in namespaces. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';

import { must } from '../judges/run';
import { link, write } from './files';
import type { Host } from './host';

/** Units that would act on the machine's kernel, clock or console. */
const MASKED_UNITS = [
  ...['console-getty.service', 'systemd-binfmt.service', 'proc-sys-fs-binfmt_misc.automount', 'dev-hugepages.mount'],
  ...['sys-kernel-debug.mount', 'sys-kernel-tracing.mount', 'sys-kernel-config.mount', 'systemd-timesyncd.service'],
  ...['systemd-pstore.service', 'fstrim.timer'],
];

/** The hosts cannot load modules, so the machine's kernel must have these already. */
const KERNEL_MODULES = ['overlay', 'bridge', 'br_netfilter', 'nf_conntrack', 'vxlan', 'veth', 'configs'];

/** Copies an image to a host's disk, except for /usr: that is an overlay, which mount-usr.sh mounts. */
export async function createDisk(host: Host, image: string): Promise<void> {
  mkdirSync(join(host.disk, 'usr'), { recursive: true });
  const entries = readdirSync(image).filter((name) => name !== 'usr');
  await must('cp', ['--archive', ...entries, host.disk], { cwd: image });
  link(join(host.folder, 'image'), image);

  write(join(host.disk, 'etc/hosts'), '127.0.0.1 localhost\n::1 localhost\n');
  // The backup needs a share of its disk to be free, and the hosts' disk is this machine's.
  write(join(host.disk, 'etc/fstab'), 'backups /var/backups/etcd tmpfs mode=0700 0 0\n');
  write(join(host.disk, 'etc/systemd/journald.conf.d/lab.conf'), '[Journal]\nReadKMsg=no\nAudit=no\n');
  for (const unit of MASKED_UNITS) link(join(host.disk, 'etc/systemd/system', unit), '/dev/null');
  write(join(host.usr, 'local/sbin/runc'), readFileSync(join(__dirname, 'shims/runc.sh')), 0o755);
  const modules = join(host.usr, 'lib/modules', release());
  write(join(modules, 'modules.builtin'), KERNEL_MODULES.map((name) => `kernel/${name}.ko\n`).join(''));
  for (const name of ['modules.order', 'modules.builtin.modinfo']) write(join(modules, name), '');
}
