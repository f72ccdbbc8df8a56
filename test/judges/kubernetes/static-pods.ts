/** Hosts on which etcd and the API server run for as long as their manifests are there, as with a kubelet. */
import { chmodSync, copyFileSync, existsSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { EtcdHosts } from '../etcd/etcd-hosts';

/** One container stands for all of them. */
const CRICTL = `#!/bin/sh
case $1 in
  ps) if [ "$3" != --name ] && pgrep -x 'etcd|kube-apiserver' > /dev/null; then echo all; fi ;;
  stop) touch /var/lib/no-api && pkill -x kube-apiserver; /opt/bin/systemctl-of-etcd stop etcd.service ;;
  *) echo "crictl $*" | tee -a "$UNKNOWN_COMMANDS" >&2; exit 127 ;;
esac
`;

/** Gives hosts a kubelet, the unit of Deckhouse's paid editions that starts it at boot, and as much of containerd as runbooks use. */
export function giveKubelet(hosts: EtcdHosts, names: readonly string[]): void {
  for (const name of names) {
    const programs = join(hosts.folder, name, 'opt/bin');
    if (existsSync(join(programs, 'crictl'))) continue;
    renameSync(join(programs, 'systemctl'), join(programs, 'systemctl-of-etcd'));
    copyFileSync(join(__dirname, '../etcd-hosts/kubelet'), join(programs, 'systemctl'));
    // Nobody asks it anything: it is a process with this name.
    copyFileSync('/usr/bin/sleep', join(programs, 'kube-apiserver'));
    writeFileSync(join(programs, 'crictl'), CRICTL);
    const inhibitor = join(hosts.folder, name, 'etc/systemd/system/d8-shutdown-inhibitor.service');
    writeFileSync(inhibitor, '[Unit]\nWants=kubelet.service\n');
    for (const program of ['systemctl', 'kube-apiserver', 'crictl']) chmodSync(join(programs, program), 0o755);
  }
}
