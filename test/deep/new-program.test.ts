/** The Kubernetes version that `kvorum init` writes forms a cluster. */
import { readFileSync } from 'node:fs';

import { RELEASES } from '../judges/kubernetes/releases';
import { describeConformance } from '../judges/shared';
import { expectHardened } from '../lab/hardening';
import { Journey, MASTERS } from '../lab/journey';
import { labJudges } from '../lab/releases';
import { inSequence } from '../support/steps';

const RELEASE = RELEASES[36];
const NODES = [...MASTERS, 'worker-0'];

jest.setTimeout(1_800_000);

describeConformance(`the program from kvorum init, with ${RELEASE}`, { judges: labJudges([RELEASE]) }, () => {
  const journey = new Journey('new-program');
  const step = inSequence();

  afterAll(() => journey.stop());

  step('has that version', async () => {
    await journey.start([RELEASE]);
    await journey.bootUsed('master-1');
    await journey.boot(...NODES.filter((name) => name !== 'master-1'));
    await journey.init();
    expect(readFileSync(journey.reader.program, 'utf8')).toContain(`'${RELEASE}'`);
  });

  step('forms a hardened cluster that carries traffic', async () => {
    journey.useMirrors(RELEASE);
    // Only the lab's hosts still have cgroup v1.
    const cgroupV1 = "kubelet: { failCgroupV1: false }, ignorePreflightErrors: ['SystemVerification']";
    journey.edit(['hardening: true', `hardening: true, ${cgroupV1}`]);
    await journey.install();
    await journey.expectWorking(NODES);
    expect(await journey.ofNodes('status.nodeInfo.kubeletVersion')).toEqual(NODES.map(() => `v${RELEASE}`));
    await expectHardened(journey.lab, journey.kubeconfig, { masters: MASTERS, workers: ['worker-0'] });
  });
});
