/** The smallest cluster of the last release gets the new defaults, and is upgraded. It then loses its power, its quorum, and all but its worker. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { LOCK_VERSION } from '../../../lib/changes/lock/lock-text';
import { SIGNING_CA_FILE } from '../../../lib/kubeadm/facts/paths';
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { STORE_JUDGES, storedFiles, useBackupStore } from '../../lab/backup-store';
import { describeJourney } from '../../lab/describe-journey';
import { privilegedPod } from '../../lab/hardening';
import { PRINT_ETCD } from '../../lab/host-state';
import { confirming, MASTERS, NODES, TRUST_NEW_KEY, UPGRADE_LIMIT, VIRTUAL_IP } from '../../lab/journey';
import { buildLastRelease } from '../../lab/last-release';
import { underProbe } from '../../lab/probe';
import { OLD_RELEASE } from '../../lab/releases';
import { addScraper, expectSettings, SETTINGS } from '../../lab/settings';
import { deployShop, expectShopOpen, SHOP_PORT } from '../../lab/shop';
import type { Reaction } from '../../lab/terminal';
import { tell } from '../../support/stderr';

const PROCESSES = `pgrep --list-name '^(kube-|kubelet|haproxy|keepalived|flanneld|coredns|containerd$)'; ${PRINT_ETCD}`;
const PRINT_DEFAULTS = `systemctl is-active kvorum-renew-certificates.timer
  test -s /var/log/kubernetes/audit/audit.log && echo audit log
  pgrep -ax kube-apiserver | grep -c shutdown-watch-termination-grace-period`;
/** What `kvorum init` of the last release wrote only for safety. */
const SAFETY_LINES = [
  "import { AuditPolicy } from 'kvorum/audit';",
  'audit: AuditPolicy.recommended(),',
  'hardening: true,',
  "hostsFile: 'masters',",
  'drainWatches: true,',
  'etcd: { backup: { minimumFree: 17 } },',
  "namespace: 'kube-system',",
];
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
    await expectSettings(journey, MASTERS);
    await journey.expectNoAnonymousAccess();
    expect(await journey.reader.type('npx kvorum apply\ngit diff --exit-code')).toContain('No problems found');
  }

  /** Runs an action, and checks that the app answers every request meanwhile. */
  async function keepingTheShopOpen(action: () => Promise<unknown>): Promise<void> {
    const kubeconfig = join(lab.host('master-0').disk, 'etc/kubernetes/admin.conf');
    const client = { host: lab.network, kubeconfig, address: VIRTUAL_IP, nodePort: SHOP_PORT };
    expect(await underProbe(client, action)).toMatchObject({ failed: 0 });
  }

  step('is created by the last release, without any of the props that are defaults now', async () => {
    lab.ssh.useStockSettings();
    await journey.useLibrary(await buildLastRelease());
    await journey.boot(...NODES);
    await journey.init();
    journey.edit(...SAFETY_LINES.map((line) => [line, ''] as const));
    journey.useMirrors(OLD_RELEASE);
    await journey.install();
    await journey.expectWorking();
    await deployShop(journey, 'workers');
  });

  step(
    'is updated under its app with a restart of only the API servers, and none when all is delivered again',
    async () => {
      const state = async () => [...(await lab.execOn(NODES, PROCESSES)), readFileSync(journey.kubeconfig, 'utf8')];
      // The controller manager restarts with its API server, and a scheduler exits if it loses its lease meanwhile.
      const withoutApiServers = (found: readonly string[]) =>
        found.map((text) => text.replaceAll(/^\d+ kube-(?:apiserver|controller|scheduler)\n?/gm, '').trim());
      const released = await state();
      await journey.useLibrary();
      await keepingTheShopOpen(async () => {
        expect(await journey.reader.type('env -u KUBECONFIG npx kvorum apply')).toContain('now manages prod');
      });
      const before = await state();
      expect(withoutApiServers(before)).toEqual(withoutApiServers(released));
      expect(await lab.execOn(MASTERS, PRINT_DEFAULTS)).toEqual(MASTERS.map(() => 'active\naudit log\n1'));
      expect(await journey.reader.type('npx kvorum run run-scheduled-backup')).toContain('has succeeded');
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
    },
  );

  step('is hardened only when its program says so, and gets settings for etcd and the add-ons', async () => {
    await journey.kubectl(`${privilegedPod('default')} --dry-run=server`);
    expect(await journey.reader.type('npx kvorum status')).toContain('the cluster is not hardened');
    for (const choice of ['hardening: true', `clientCa: 'signing', ${SETTINGS}`]) {
      journey.addProps(choice);
      await keepingTheShopOpen(() =>
        journey.reacting([confirming('enforce')], () => journey.reader.type('npx kvorum apply\ngit commit -am Choose')),
      );
    }
    expect(await journey.kubectl(`${privilegedPod('default')} --dry-run=server 2>&1 || true`)).toContain(
      'violates PodSecurity',
    );
    const files = await lab.execOn(NODES, "sed -n 's/^ *clientCAFile: //p' /var/lib/kubelet/config.yaml");
    expect(files).toEqual(NODES.map(() => SIGNING_CA_FILE));
    expect(await journey.reader.type('npx kvorum status')).not.toContain('not hardened');
    await addScraper(journey);
    await expectSettings(journey, MASTERS);
  });

  step('reports a disruption budget that no drain can meet, before any change', async () => {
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
    await expectSettings(journey, MASTERS);
    await journey.expectNoAnonymousAccess();
    for (const etcd of await lab.execOn(MASTERS, 'pgrep -oax etcd')) expect(etcd).toContain('-cluster-state=existing');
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
