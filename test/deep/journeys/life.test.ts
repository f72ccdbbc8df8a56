/** A cluster from the last release is taken over and upgraded. It then loses its power, its quorum, and all but its worker. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { LOCK_VERSION } from '../../../lib/changes/lock/lock-text';
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { STORE_JUDGES, storedFiles, useBackupStore } from '../../lab/backup-store';
import { describeJourney } from '../../lab/describe-journey';
import { PRINT_ETCD } from '../../lab/host-state';
import { confirming, MASTERS, NODES, TRUST_NEW_KEY, UPGRADE_LIMIT } from '../../lab/journey';
import { buildLastRelease } from '../../lab/last-release';
import { OLD_RELEASE } from '../../lab/releases';
import { deployShop, expectShopOpen } from '../../lab/shop';
import type { Reaction } from '../../lab/terminal';
import { tell } from '../../support/stderr';

const PROCESSES = `pgrep --list-name '^(kube-|kubelet|haproxy|keepalived|flanneld|coredns|containerd$)'; ${PRINT_ETCD}`;
const CONFIRMATIONS = ['prod', 'database', ...MASTERS].map(confirming);

describeJourney('life', { releases: [OLD_RELEASE, CI_RELEASE], judges: STORE_JUDGES }, (journey, step) => {
  const { lab } = journey;
  const follow = (heading: string, adapt?: (commands: string) => string, more: readonly Reaction[] = []) =>
    journey.reacting([...CONFIRMATIONS, ...more], () => journey.reader.follow('broken/quorum.md', heading, adapt));
  const inSnapshots = (text: string) => journey.snapshots().map((file) => readFileSync(file).includes(text));

  async function expectVersions(release: string, etcd: string): Promise<void> {
    expect(await journey.ofNodes('status.nodeInfo.kubeletVersion')).toEqual(NODES.map(() => `v${release}`));
    const command = 'for name in kube-apiserver etcd; do /proc/$(pidof $name)/exe --version | sed -n 1p; done';
    const versions = `Kubernetes v${release}\netcd Version: ${etcd}`;
    expect(await lab.execOn(MASTERS, command)).toEqual(MASTERS.map(() => versions));
  }

  async function expectRecovered(): Promise<void> {
    await journey.kubectl('delete pods --selector app=echo');
    await journey.waitForDnsPods();
    await journey.expectWorking();
    await expectShopOpen(journey);
    await journey.expectNoAnonymousAccess();
    expect(await journey.reader.type('npx kvorum apply\ngit diff --exit-code')).toContain('No problems found');
  }

  step('is created by the last release', async () => {
    lab.ssh.useStockSettings();
    await journey.useLibrary(await buildLastRelease());
    await journey.create(OLD_RELEASE);
    await journey.expectWorking();
  });

  step('is taken over with a restart of only the API servers, and none when all of it is delivered again', async () => {
    const state = async () => [...(await lab.execOn(NODES, PROCESSES)), readFileSync(journey.kubeconfig, 'utf8')];
    // The controller manager restarts with its API server.
    const withoutApiServers = (found: readonly string[]) =>
      found.map((text) => text.replaceAll(/^\d+ kube-(?:apiserver|controller)\n?/gm, '').trim());
    const released = await state();
    await journey.useLibrary();
    const shown = await journey.reader.type('env -u KUBECONFIG npx kvorum apply');
    expect(shown).toContain('now manages prod');
    // The recommended audit policy has changed.
    const before = await state();
    expect(withoutApiServers(before)).toEqual(withoutApiServers(released));
    const { version, clusters } = JSON.parse(readFileSync(join(journey.reader.project, 'kvorum.lock.json'), 'utf8'));
    expect(version).toBe(LOCK_VERSION);
    const stored = await journey.kubectl("-n kube-system get secret kvorum-applied -o 'jsonpath={.data.revision}'");
    expect(clusters.prod).toMatchObject({
      identity: await journey.identity(),
      revision: { number: Number(atob(stored)) },
    });
    const idle = await journey.run('npx kvorum apply');
    expect(idle.code).toBe(0);
    expect(idle.stdout).toMatch(/nothing changes[^]*last backup: less than an hour ago/);
    expect(idle.stdout).not.toMatch(/differ|warning/);
    await journey.reader.type('npx kvorum apply --all-steps');
    await journey.waitForTraffic();
    expect(await state()).toEqual(before);
  });

  step('reports a disruption budget that no drain can meet, before any change', async () => {
    await deployShop(journey, 'workers');
    journey.edit([`'${OLD_RELEASE}'`, `'${CI_RELEASE}'`]);
    const shown = await journey.reader.type('npm run synth\nnpx kvorum run upgrade-kubernetes --until members');
    expect(shown).toContain('default/shop will block the drain of worker-0');
    await expectVersions(OLD_RELEASE, '3.5.21');
  });

  step('is upgraded under an app with a disruption budget', async () => {
    await deployShop(journey, 'all nodes');
    await journey.allowing(UPGRADE_LIMIT, () => journey.apply());
    await journey.expectWorking();
    await expectShopOpen(journey);
    await expectVersions(CI_RELEASE, '3.6.5');
    await journey.expectNoAnonymousAccess();
    for (const etcd of await lab.execOn(MASTERS, 'pgrep -ax etcd')) expect(etcd).toContain('-cluster-state=existing');
    expect(inSnapshots('/registry/secrets/default/shop').slice(-2)).toEqual([true, true]);
    expect(inSnapshots(`kube-apiserver:v${CI_RELEASE}`).slice(-2)).toEqual([false, true]);
  });

  step('carries traffic after a power cut of all hosts', async () => {
    await Promise.all(lab.hosts.map((host) => host.powerOff()));
    for (const host of lab.hosts) await host.powerOn();
    await journey.waitForTraffic();
    await journey.waitForControlPlane();
    await journey.waitForDnsPods();
  });

  step('recovers the quorum on the master that joined last, with every acknowledged write', async () => {
    // An API server acknowledges only what its own etcd member has, so the survivor is up to date.
    const kubectl = `kubectl --server https://${lab.host('master-2').address}:6443 --request-timeout 10s`;
    const writer = lab.run(`while ${kubectl} create configmap write-$((++i)) --output name; do :; done`, {
      env: { KUBECONFIG: journey.kubeconfig },
    });
    await journey.kubectl('wait --for=create configmap/write-20 --timeout=2m');
    await lab.loseHosts(['master-0', 'master-1']);
    const acknowledged = (await writer).stdout.trim().split('\n');

    await follow('Continue with the survivor');
    const kept = (await journey.kubectl('get configmaps --output name')).split('\n');
    expect(acknowledged.filter((name) => !kept.includes(name))).toEqual([]);
    tell(`All ${acknowledged.length} acknowledged writes are there`);
    expect(inSnapshots('/registry/configmaps/default/write-20').at(-1)).toBe(true);
  });

  step.attached('returns to three masters', async () => {
    for (const name of ['master-1', 'master-0']) {
      await journey.boot(name);
      await follow('Return to three masters', (text) => text.replace('master-1', name), [TRUST_NEW_KEY]);
    }
    await expectRecovered();
  });

  step('copies two scheduled backups off the cluster', async () => {
    const copies = () => storedFiles(journey).filter((path) => path.endsWith('/complete'));
    await useBackupStore(journey);
    await journey.apply();
    await until('a backup is uploaded', () => copies().length > 0, 600_000);

    await journey.kubectl('create configmap not-in-the-first-backup');
    const jobs = await journey.kubectl("--namespace kube-system get jobs -o 'jsonpath={.items[*].metadata.name}'");
    const isLater = (copy: string) => jobs.split(' ').every((job) => !copy.includes(job));
    await until('the next backup is uploaded', () => copies().some(isLater), 600_000);
    expect(storedFiles(journey)).toContainEqual(expect.stringContaining(`/owner_${await journey.identity()}_`));
    await journey.kubectl('--namespace kube-system wait jobs --all --for=condition=Complete --timeout=5m');
  });

  step.attached('is restored on new masters, from a new laptop', async () => {
    // The new masters join in the order of their names, and get the first three subnets.
    const subnets = await journey.ofNodes('spec.podCIDR');
    expect(subnets.slice(0, 3)).not.toEqual(subnets.slice(0, 3).sort());
    await lab.loseHosts(MASTERS);
    await journey.loseHomeFolder();
    await journey.boot(...MASTERS);

    const stored = storedFiles(journey);
    let storedWhenVerified: readonly string[] = [];
    const lookAtStore: Reaction = [/ok {4}verify:/, async () => void (storedWhenVerified = storedFiles(journey))];
    await follow('No master is left', undefined, [lookAtStore]);
    expect(storedWhenVerified).toEqual(stored);
    expect(await journey.ofNodes('spec.podCIDR')).toEqual(subnets);
    await journey.kubectl('get configmap not-in-the-first-backup');
    await expectRecovered();
  });
});
