/** Ignition hosts with downloaded binaries get the next minor version by a runbook, which is killed between two masters. */
import { Operation } from 'kvorum/operations';

import { CI_RELEASE, RELEASES } from '../../judges/kubernetes/releases';
import { describeJourney } from '../../lab/describe-journey';
import { IgnitionHosts } from '../../lab/ignition-hosts';
import { NODES, UPGRADE_LIMIT } from '../../lab/journey';
import { buildDownloads } from '../../lab/releases';

const NEXT = RELEASES[35];

/** The hosts of the lab have cgroup v1. Since 1.35 the kubelet has to be told that this is meant. */
const ALLOW_CGROUP_V1 = [
  'kubectl -n kube-system get configmap kubelet-config -o yaml',
  "sed '/^    kind: KubeletConfiguration/i\\    failCgroupV1: false'",
  'kubectl replace -f -',
].join(' | ');

describeJourney('upgrade', { releases: [CI_RELEASE, NEXT] }, (journey, step) => {
  const hosts = new IgnitionHosts(journey, 'download');

  step('creates a cluster', async () => {
    await hosts.init();
    await hosts.install();
  });

  step(`upgrades it to ${NEXT}`, async () => {
    await journey.reader.type(ALLOW_CGROUP_V1);
    const ignorePreflightErrors = ['SystemVerification', 'CoreDNSUnsupportedPlugins', 'CoreDNSMigration'];
    hosts.addRunbook(
      Operation.upgradeKubernetes({
        to: NEXT,
        programs: '/opt/bin',
        patches: '/etc/kvorum/patches',
        ignorePreflightErrors,
      }),
    );
    const upgrade = `upgrade-kubernetes --programs ${await buildDownloads(NEXT)}`;
    const { sent, failed } = await journey.allowing(UPGRADE_LIMIT, () =>
      journey.probe(() => journey.runbook(upgrade, { killAt: 'upgrade-master-1' })),
    );
    // Each API server restarts twice, and the hosts are slow.
    expect(failed / sent).toBeLessThan(0.05);
    expect(await journey.ofNodes('status.nodeInfo.kubeletVersion')).toEqual(NODES.map(() => `v${NEXT}`));
    await journey.waitForTraffic();
  });
});
