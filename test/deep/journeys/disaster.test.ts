/** The cluster of the journey "upgrade" loses its quorum, and then everything but its worker: docs/broken/quorum.md. */
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { STORE_JUDGES, storedFiles, useBackupStore } from '../../lab/backup-store';
import { Journey, MASTERS, TRUST_NEW_KEY } from '../../lab/journey';
import { labJudges } from '../../lab/releases';
import { formOrRestore } from '../../lab/saved-disks';
import { expectShopOpen } from '../../lab/shop';
import type { Reaction } from '../../lab/terminal';
import { tell } from '../../support/stderr';
import { inSequence } from '../../support/steps';
import { BOTH_RELEASES, createOldCluster, INPUTS, NODES, STEP_LIMIT, upgradeCluster } from './upgraded-cluster';

const PAGE = 'broken/quorum.md';
const CONFIRMATIONS = ['prod', 'database', ...MASTERS].map((word): Reaction => [
  new RegExp(`Type ${word} to continue`),
  word,
]);

jest.setTimeout(2_400_000);

describeConformance('the journey "disaster"', { judges: [...labJudges(BOTH_RELEASES), ...STORE_JUDGES] }, () => {
  const journey = new Journey('upgrade');
  const { lab } = journey;
  const step = inSequence();

  /** Follows a section of the manual, confirms what it asks, and prints how long it took. */
  async function follow(heading: string, adapt?: (commands: string) => string, more: readonly Reaction[] = []) {
    const begin = Date.now();
    await journey.reacting([...CONFIRMATIONS, ...more], () => journey.reader.follow(PAGE, heading, adapt));
    tell(`"${heading}" took ${Math.round((Date.now() - begin) / 1000)} s`);
  }

  async function expectRecovered(): Promise<void> {
    await journey.kubectl('delete pods --selector app=echo');
    await journey.expectWorking(NODES);
    await expectShopOpen(journey);
    await journey.expectNoAnonymousAccess();
    expect(await journey.reader.type('npx kvorum apply\ngit diff --exit-code')).toContain('No problems found');
  }

  afterAll(() => journey.stop());

  step(
    'begins with an upgraded cluster',
    async () => {
      await formOrRestore(lab, INPUTS, async () => {
        await journey.start(BOTH_RELEASES);
        await createOldCluster(journey);
        await upgradeCluster(journey);
      });
      await journey.resume(NODES);
    },
    STEP_LIMIT,
  );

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
    expect(journey.snapshots().at(-1)!.includes('/registry/configmaps/default/write-20')).toBe(true);
  });

  step('returns to three masters', async () => {
    for (const name of ['master-1', 'master-0']) {
      await journey.boot(name);
      await follow('Return to three masters', (text) => text.replace('master-1', name), [TRUST_NEW_KEY]);
    }
    await expectRecovered();
  });

  step('copies its scheduled backups off the cluster', async () => {
    await journey.kubectl('create configmap only-in-the-scheduled-backup');
    await useBackupStore(journey);
    await journey.apply();
    await until('a backup is uploaded', () => storedFiles(journey).some((path) => path.includes('latest')), 600_000);
    await journey.kubectl('--namespace kube-system wait jobs --all --for=condition=Complete --timeout=5m');
  });

  step('is restored on new masters, from a new laptop', async () => {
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
    await journey.kubectl('get configmap only-in-the-scheduled-backup');
    await expectRecovered();
  });
});
