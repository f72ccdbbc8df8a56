/** A real API server on a Deckhouse master, which keeps its objects in the etcd of that host. So they are in its snapshots. */
import { chmodSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { hostNamed } from '../etcd/etcd-hosts';
import { apiServerFlags } from '../etcd/etcd-masters';
import { prepareForApiServer } from '../etcd/lone-master';
import { until } from '../run';
import { judge } from '../shared';
import type { StaticPlatform } from './static-platform';

/** The API server of one master. */
export class PlatformApi {
  /** Starts it, and gives the host as much of systemd as a second one needs. */
  public static async start({ hosts }: StaticPlatform, name: string): Promise<PlatformApi> {
    const disk = join(hosts.folder, name);
    const programs = join(disk, 'opt/bin');
    symlinkSync(judge('kube-apiserver'), join(programs, 'kube-apiserver'));
    // The one of the platform knows a single API server.
    renameSync(join(programs, 'kubectl'), join(programs, 'kubectl-of-platform'));
    const own = `case "$*" in *--server=https://127.0.0.1:*) exec ${judge('kubectl')} "$@" ;; esac`;
    writeFileSync(join(programs, 'kubectl'), `#!/bin/bash\n${own}\nexec /opt/bin/kubectl-of-platform "$@"\n`);
    chmodSync(join(programs, 'kubectl'), 0o755);

    const [, token = ''] = /token: '?(\w+)/.exec(readFileSync(join(disk, 'etc/kubernetes/admin.conf'), 'utf8'))!;
    prepareForApiServer(disk, token);
    const made = new PlatformApi((command) => hosts.shell(name, command).then(({ stdout }) => stdout));
    const flags = apiServerFlags(name, [`https://${hostNamed(name).address}:2379`]).join(' ');
    await hosts.shell(name, `systemd-run --quiet --collect --unit=api /opt/bin/kube-apiserver ${flags}`);
    await until('its API server is ready', async () => (await made.kubectl('get --raw /readyz')) === 'ok');
    return made;
  }

  private constructor(private readonly shell: (command: string) => Promise<string>) {}

  /** Runs kubectl with it: what it prints. */
  public kubectl(words: string): Promise<string> {
    return this.shell(`KUBECONFIG=/etc/kubernetes/admin.conf kubectl --server=https://127.0.0.1:6443 ${words}`);
  }
}
