/** `kvorum apply` creates a cluster on unmodified Debian hosts although it is killed, and adopts it after its lock is lost. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { write } from '../../lab/files';
import { expectFewFailedRequests } from '../../lab/probe';
import { labJudges } from '../../lab/releases';
import { deployEcho } from '../../lab/traffic';
import { randomNumbers } from '../../support/seed';
import type { HostName } from '../debian-site';
import { DebianSite } from '../debian-site';

jest.setTimeout(3_600_000);

describeConformance('kvorum apply on stock Debian', { judges: labJudges() }, () => {
  const site = new DebianSite('apply');
  const { lab } = site;
  // The lab's own settings would trust new hosts without --accept-host-keys.
  const APPLY = 'env -u KUBECONFIG KVORUM_SSH="ssh -F $PWD/ssh-config" kvorum apply --yes --accept-host-keys';
  const onDisk = (host: HostName, path: string) => join(lab.host(host).disk, path);

  beforeAll(async () => {
    await site.start([CI_RELEASE]);
    write(join(site.folder, 'ssh-config'), `StrictHostKeyChecking ask\nInclude ${join(lab.folder, 'ssh/config')}\n`);
  });
  afterAll(() => site.stop());

  it('creates the cluster, although it is killed three times', async () => {
    const random = randomNumbers();
    /** Kills the command and its scripts at a random time after a file has appeared on a host. */
    const killAfter = (host: HostName, path: string) =>
      site.succeed(
        `setsid ${APPLY} & until [ -e ${onDisk(host, path)} ]; do kill -0 $! || exit; sleep 0.2; done; ` +
          `sleep ${random(200) / 10}; kill -KILL -- -$!`,
      );
    await killAfter('m1', 'var/log/kvorum-apt.log');
    await killAfter('m1', 'var/lib/kvorum/begun-init');
    // The host continues without the command.
    await until('m1 has a cluster', () => existsSync(onDisk('m1', 'var/lib/kvorum/member')), 600_000);
    const kubeconfig = onDisk('m1', 'etc/kubernetes/admin.conf');
    await expectFewFailedRequests(
      { host: lab.host('w1'), kubeconfig, address: `${lab.network.prefix}.100` },
      async () => {
        await killAfter('m2', 'var/lib/kvorum/begun-join');
        expect(existsSync(join(site.folder, 'kvorum.lock.json'))).toBe(false);
        await site.succeed(APPLY);
      },
    );
    await deployEcho(lab, site.kubeconfig);
    await site.succeed('kvorum plan');
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
    await site.waitForTraffic();
    await site.expectMasters();
    expect(await lab.host('m1').exec('ls /etc/kvorum /etc/systemd/system/kvorum-join.service.d')).not.toMatch(
      /init|create/,
    );
    const tokens = '-n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name';
    expect(await site.kubectl(tokens)).toBe('');
  });

  it('adopts the cluster if the lock is lost, and writes a kubeconfig with the address of --server', async () => {
    const server = `https://${lab.network.prefix}.12:6443`;
    await site.succeed(`rm kvorum.lock.json && mv $KUBECONFIG saved.conf && ${APPLY} --adopt --server ${server}`);
    await site.succeed(`grep 'server: ${server}' $KUBECONFIG && mv saved.conf $KUBECONFIG`);
  });
});
