/** The record of what was delivered, kept by the real script on the disk of a stub host. */
import { execFileSync } from 'node:child_process';

import { renderRecordScript } from '../../../lib/kubeadm/hosts/record';
import type { StubHosts } from './stub-hosts';

/** Runs record.sh on a host that has joined. */
export function recordHost(world: StubHosts, address: string, ...args: readonly string[]): void {
  const disk = world.path(`disks/${address}`);
  const script = renderRecordScript(world.path('record-programs')).replace(/\/(etc|var\/lib)\//g, `${disk}$&`);
  world.write(address, 'etc/kvorum/record.sh', script);
  world.write(address, 'var/lib/kvorum/member');
  world.keep('record-programs/systemctl', '#!/bin/sh\n[ "$2" = kubelet ] && echo enabled\n', 0o755);
  world.keep('record-programs/kubectl', "#!/bin/sh\necho 'kind: ClusterConfiguration'\n", 0o755);
  execFileSync('bash', [`${disk}/etc/kvorum/record.sh`, ...args]);
}
