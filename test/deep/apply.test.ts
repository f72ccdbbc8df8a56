/**
 * The life of a cluster on unmodified Debian hosts, only by editing the program and running `kvorum apply`. Each test starts
 * where the one before has ended, and prints its time and the client requests that have failed.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE, RELEASES } from '../judges/kubernetes/releases';
import { until } from '../judges/run';
import { describeConformance } from '../judges/shared';
import { write } from '../lab/files';
import { summarize, underProbe } from '../lab/probe';
import { labJudges } from '../lab/releases';
import { deployEcho } from '../lab/traffic';
import { randomNumbers } from '../support/seed';
import { tell } from '../support/stderr';
import type { HostName, Settings } from './debian-site';
import { DebianSite } from './debian-site';

const FROM = RELEASES[33];
/** All hosts share the cores of one machine, so requests also fail because of its load. */
const MAX_FAILED_SHARE = 0.1;

jest.setTimeout(3_600_000);

describeConformance('kvorum apply on stock Debian', { judges: labJudges([FROM, CI_RELEASE]) }, () => {
  const site = new DebianSite('apply');
  const { lab } = site;
  // The lab's own settings would trust new hosts without --accept-host-keys. The input answers the question of a runbook.
  const APPLY = 'env -u KUBECONFIG KVORUM_SSH="ssh -F $PWD/ssh-config" kvorum apply --yes --accept-host-keys <<< lab';
  const onDisk = (host: HostName, path: string) => join(lab.host(host).disk, path);
  const ofNodes = async (field: string) =>
    (await site.kubectl(`get nodes -o 'jsonpath={.items[*].${field}}'`)).split(' ');
  const forAllHosts = (value: string) => site.hosts.map(() => value);

  /** Runs an action while a client on a worker uses the virtual address. */
  async function measure(what: string, action: () => Promise<unknown>): Promise<void> {
    const kubeconfig = onDisk('m1', 'etc/kubernetes/admin.conf');
    const client = { host: lab.host('w1'), kubeconfig, address: `${lab.network.prefix}.100` };
    const begin = Date.now();
    const { sent, failed, gap } = summarize(await underProbe(client, async () => void (await action())));
    const seconds = Math.round((Date.now() - begin) / 1000);
    tell(`${what}: ${seconds} s, ${failed} of ${sent} requests failed, none answered for ${gap} s`);
    expect(failed / sent).toBeLessThan(MAX_FAILED_SHARE);
  }

  /** On this machine etcd is sometimes slow for a moment, which stops a risky change before it starts. An operator would try again. */
  async function applyUntilNotOverloaded(attempts = 5): Promise<void> {
    try {
      await site.succeed(APPLY);
    } catch (e) {
      if (attempts === 1 || !/nothing was changed[^]*host overloaded/.test((e as Error).message)) throw e;
      await applyUntilNotOverloaded(attempts - 1);
    }
  }

  async function change(what: string, settings: Partial<Settings>): Promise<void> {
    site.edit(settings);
    await measure(what, () => applyUntilNotOverloaded());
    await expectNothingLeft();
  }

  async function expectNothingLeft(): Promise<void> {
    await site.succeed('kvorum plan');
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
    await site.waitForTraffic();
  }

  async function expectMasters(): Promise<void> {
    const nodes = await site.kubectl('get nodes --selector node-role.kubernetes.io/control-plane -o name');
    expect(nodes.trim().split('\n')).toEqual(site.masters.map((name) => `node/${name}`));
    const backends = await site.onHosts("grep -c '10.77.0.1[1-5]:6443' /etc/haproxy/haproxy.cfg");
    expect(backends).toEqual(forAllHosts(`${site.masters.length}`));
  }

  beforeAll(async () => {
    await site.start([FROM, CI_RELEASE]);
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
    await measure('a new cluster, once its first master runs', async () => {
      await killAfter('m2', 'var/lib/kvorum/begun-join');
      expect(existsSync(join(site.folder, 'kvorum.lock.json'))).toBe(false);
      await site.succeed(APPLY);
    });
    await deployEcho(lab, site.kubeconfig);
    await expectNothingLeft();
    await expectMasters();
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

  it('adds a worker', async () => {
    await site.boot('w2');
    await change('a worker more', { workers: ['w1', 'w2'] });
  });

  it('changes a kubelet setting', async () => {
    await change('a kubelet setting', { kubeadm: { kubelet: { maxPods: 50 } } });
    expect(await ofNodes('status.capacity.pods')).toEqual(forAllHosts('50'));
  });

  it('goes from 3 to 5 masters', async () => {
    await site.boot('m4', 'm5');
    await change('3 to 5 masters', { masters: 5 });
    await expectMasters();
  });

  it('goes back to 3 masters', async () => {
    await expectMasters();
    await change('5 to 3 masters', { masters: 3 });
    await expectMasters();
    for (const name of ['m4', 'm5']) await lab.host(name).destroy();
  });

  it(`upgrades from ${FROM} to ${CI_RELEASE}`, async () => {
    await change('a minor upgrade', { release: CI_RELEASE });
    expect(await ofNodes('status.nodeInfo.kubeletVersion')).toEqual(forAllHosts(`v${CI_RELEASE}`));
    const versions = await site.onHosts('/proc/$(pidof kube-apiserver)/exe --version', site.masters);
    expect(versions).toEqual(site.masters.map(() => `Kubernetes v${CI_RELEASE}`));
  });

  it('removes a worker', async () => {
    await change('a worker less', { workers: ['w1'] });
    expect(await ofNodes('metadata.name')).toEqual(site.hosts);
  });
});
