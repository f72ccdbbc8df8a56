/** A kubeadm cluster on unmodified Debian hosts gets the next minor version: docs/how-to/upgrade.md. */
import { CI_RELEASE, RELEASES } from '../../judges/kubernetes/releases';
import { describeConformance } from '../../judges/shared';
import { Journey, MASTERS } from '../../lab/journey';
import { labJudges } from '../../lab/releases';
import { inSequence } from '../../support/steps';

const FROM = RELEASES[33];
const NODES = [...MASTERS, 'worker-0'];

jest.setTimeout(1_800_000);

describeConformance('the journey "upgrade"', { judges: labJudges([FROM, CI_RELEASE]) }, () => {
  const journey = new Journey('upgrade');
  const step = inSequence();

  async function expectVersion(release: string): Promise<void> {
    await journey.expectWorking(NODES);
    expect(await journey.ofNodes('status.nodeInfo.kubeletVersion')).toEqual(NODES.map(() => `v${release}`));
    const versions = await journey.lab.execOn(MASTERS, '/proc/$(pidof kube-apiserver)/exe --version');
    expect(versions).toEqual(MASTERS.map(() => `Kubernetes v${release}`));
  }

  beforeAll(() => journey.start([FROM, CI_RELEASE]));
  afterAll(() => journey.stop());

  step(`creates a cluster with ${FROM}`, async () => {
    await journey.boot(...NODES);
    await journey.init();
    journey.useMirrors(FROM);
    await journey.install();
    await journey.kubectl('create secret generic kept --from-literal=word=here');
    await expectVersion(FROM);
  });

  step(`upgrades it to ${CI_RELEASE}`, async () => {
    await journey.reader.type('kvorum.out/prod/runbooks/back-up.sh');
    journey.edit([`'${FROM}'`, `'${CI_RELEASE}'`]);
    await journey.apply();
    await expectVersion(CI_RELEASE);
    expect(await journey.kubectl("get secret kept -o 'jsonpath={.data.word}'")).toBe(btoa('here'));
  });
});
