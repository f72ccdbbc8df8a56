/** A kubeadm cluster on unmodified Debian hosts gets the next minor version: docs/how-to/upgrade.md. */
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { describeConformance } from '../../judges/shared';
import { Journey, MASTERS } from '../../lab/journey';
import { labJudges } from '../../lab/releases';
import { saveDisks } from '../../lab/saved-disks';
import { deployShop, expectShopOpen } from '../../lab/shop';
import { inSequence } from '../../support/steps';
import { BOTH_RELEASES, createOldCluster, FROM, INPUTS, NODES, STEP_LIMIT, upgradeCluster } from './upgraded-cluster';

jest.setTimeout(1_800_000);

describeConformance('the journey "upgrade"', { judges: labJudges(BOTH_RELEASES) }, () => {
  const journey = new Journey('upgrade');
  const step = inSequence();

  async function expectVersions(release: string, etcd: string): Promise<void> {
    expect(await journey.ofNodes('status.nodeInfo.kubeletVersion')).toEqual(NODES.map(() => `v${release}`));
    const command = 'for name in kube-apiserver etcd; do /proc/$(pidof $name)/exe --version | sed -n 1p; done';
    const versions = `Kubernetes v${release}\netcd Version: ${etcd}`;
    expect(await journey.lab.execOn(MASTERS, command)).toEqual(MASTERS.map(() => versions));
  }

  beforeAll(() => journey.start(BOTH_RELEASES));
  afterAll(() => journey.stop());

  step(`creates a cluster with ${FROM}`, () => createOldCluster(journey));

  step('reports a disruption budget that no drain can meet, before any change', async () => {
    await deployShop(journey, 'workers');
    const shown = await journey.reader.type('npm run synth\nnpx kvorum run upgrade-kubernetes --until members');
    expect(shown).toContain('default/shop will block the drain of worker-0');
    await expectVersions(FROM, '3.5.21');
  });

  step(
    `upgrades it to ${CI_RELEASE}`,
    async () => {
      await upgradeCluster(journey);
      await journey.expectWorking(NODES);
      await expectShopOpen(journey);
      await expectVersions(CI_RELEASE, '3.6.5');
      await journey.expectNoAnonymousAccess();
      expect(
        journey
          .snapshots()
          .map((data) => data.includes('/registry/secrets/default/shop'))
          .slice(-2),
      ).toEqual([true, true]);
      expect(
        journey
          .snapshots()
          .map((data) => data.includes(`kube-apiserver:v${CI_RELEASE}`))
          .slice(-2),
      ).toEqual([false, true]);
      await saveDisks(journey.lab, INPUTS);
    },
    STEP_LIMIT,
  );
});
