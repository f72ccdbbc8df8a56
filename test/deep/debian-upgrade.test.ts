/** A cluster on unmodified Debian hosts gets the next minor version of Kubernetes from its runbook. */
import { CI_RELEASE, RELEASES } from '../judges/kubernetes/releases';
import { describeConformance } from '../judges/shared';
import { labJudges } from '../lab/releases';
import { deployEcho } from '../lab/traffic';
import { DebianSite, MASTERS } from './debian-site';

const FROM = RELEASES[33];

jest.setTimeout(3_600_000);

describeConformance(`an upgrade from ${FROM} on stock Debian`, { judges: labJudges([FROM, CI_RELEASE]) }, () => {
  const site = new DebianSite('debian-upgrade');
  const kubeletVersions = async () =>
    (await site.kubectl("get nodes -o 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}'")).split(' ');
  const apiServerVersions = () => site.onHosts('/proc/$(pidof kube-apiserver)/exe --version', MASTERS);

  beforeAll(async () => {
    await site.start([FROM, CI_RELEASE]);
    await site.succeed('$out/apply.sh --accept-host-keys');
    await site.adopt();
    await deployEcho(site.lab, site.kubeconfig);
    await site.waitForTraffic();
    site.synth({ release: CI_RELEASE });
  });
  afterAll(() => site.stop());

  it('apply.sh leaves the binaries alone, and names the runbook', async () => {
    expect(await site.run('$out/apply.sh')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('upgrade-kubernetes'),
    });
    expect(await site.onHosts('kubelet --version')).toEqual(site.hosts.map(() => `Kubernetes v${FROM}`));
  });

  it('upgrade-kubernetes.sh upgrades every node, and traffic flows afterwards', async () => {
    await site.succeed('echo lab | $out/runbooks/upgrade-kubernetes.sh');
    expect(await kubeletVersions()).toEqual(site.hosts.map(() => `v${CI_RELEASE}`));
    expect(await apiServerVersions()).toEqual(MASTERS.map(() => `Kubernetes v${CI_RELEASE}`));
    await site.waitForTraffic();
  });

  it('apply.sh delivers the other files of the new version', async () => {
    await site.accept();
    await site.succeed('$out/apply.sh');
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
    await site.waitForTraffic();
  });
});
