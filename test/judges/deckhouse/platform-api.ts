/** A real API server on a Deckhouse master, which keeps its objects in the etcd of that host. So they are in its snapshots. */
import { generateKeyPairSync } from 'node:crypto';
import { chmodSync, copyFileSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { hostNamed } from '../etcd/etcd-hosts';
import { apiServerFlags } from '../etcd/etcd-masters';
import { until } from '../run';
import { judge } from '../shared';
import type { StaticPlatform } from './static-platform';

const SCRIPTS = join(__dirname, '../etcd-hosts');

/** The API server of one master. */
export class PlatformApi {
  /** Starts it, and gives the host as much of systemd as a second one needs. */
  public static async start({ hosts }: StaticPlatform, name: string): Promise<PlatformApi> {
    const disk = join(hosts.folder, name);
    const programs = join(disk, 'opt/bin');
    renameSync(join(programs, 'systemctl'), join(programs, 'systemctl-of-etcd'));
    copyFileSync(join(SCRIPTS, 'systemctl-of-units'), join(programs, 'systemctl'));
    copyFileSync(join(SCRIPTS, 'systemd-run'), join(programs, 'systemd-run'));
    symlinkSync(judge('kube-apiserver'), join(programs, 'kube-apiserver'));
    // The one of the platform knows a single API server.
    renameSync(join(programs, 'kubectl'), join(programs, 'kubectl-of-platform'));
    const own = `case "$*" in *--server=https://127.0.0.1:*) exec ${judge('kubectl')} "$@" ;; esac`;
    writeFileSync(join(programs, 'kubectl'), `#!/bin/bash\n${own}\nexec /opt/bin/kubectl-of-platform "$@"\n`);
    for (const program of ['systemctl', 'systemd-run', 'kubectl']) chmodSync(join(programs, program), 0o755);

    const kubernetes = join(disk, 'etc/kubernetes');
    const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    writeFileSync(join(kubernetes, 'sa.key'), pair.privateKey.export({ type: 'sec1', format: 'pem' }));
    writeFileSync(join(kubernetes, 'sa.pub'), pair.publicKey.export({ type: 'spki', format: 'pem' }));
    const [, token = ''] = /token: '?(\w+)/.exec(readFileSync(join(kubernetes, 'admin.conf'), 'utf8'))!;
    writeFileSync(join(kubernetes, 'tokens.csv'), `${token},admin,1,system:masters\nnobody,nobody,2\n`);
    const made = new PlatformApi((command) => hosts.shell(name, command).then(({ stdout }) => stdout));
    // By its default route an API server on loopback finds the address that it tells others.
    await hosts.shell(name, 'ip route add default via 10.77.0.1');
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
