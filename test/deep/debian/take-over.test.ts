/** A cluster that release 0.3.0 has created, and whose operator updates the library. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import { deployEcho } from '../../lab/traffic';
import { checkout } from '../../package/built';
import { newFolder, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';
import { DebianSite } from '../debian-site';

const RELEASE = '43666950';
const PROCESSES = "pgrep --list-name '^(kube-|kubelet|etcd$|containerd$|haproxy|keepalived|flanneld|coredns)'";

jest.setTimeout(1_800_000);

describeConformance('a cluster of release 0.3.0', { judges: labJudges() }, () => {
  const site = new DebianSite('take-over');
  const released = newFolder();
  const step = inSequence();
  const entry = () => JSON.parse(readFileSync(join(site.folder, 'kvorum.lock.json'), 'utf8')).clusters.lab;
  let processes: readonly string[];

  afterAll(async () => {
    await site.stop();
    removeFolder(released);
  });

  step('is created by that release', async () => {
    const build = `git -C '${checkout}' archive ${RELEASE} | tar -x && npm ci --no-audit --no-fund`;
    execFileSync('bash', ['-o', 'pipefail', '-c', build], { cwd: released, stdio: 'pipe' });
    await site.start([CI_RELEASE]);
    site.edit({ kubeadm: { hardening: true } });
    site.useLibrary(released);
    await site.succeed('kvorum apply --yes --accept-host-keys');
    await deployEcho(site.lab, site.kubeconfig);
    await site.waitForTraffic();
    expect(entry().identity).toBeUndefined();
    processes = await site.onHosts(PROCESSES);
  });

  step('gets its identity and its record from the next apply', async () => {
    const kubeconfig = readFileSync(site.kubeconfig, 'utf8');
    site.useLibrary(checkout);
    await site.succeed('unset KUBECONFIG; kvorum apply --yes');
    expect(entry().identity).toBe(await site.kubectl("get namespace kube-system -o 'jsonpath={.metadata.uid}'"));
    const stored = await site.kubectl("-n kube-system get secret kvorum-applied -o 'jsonpath={.data.revision}'");
    expect(Number(atob(stored))).toBe(entry().revision.number);
    expect(readFileSync(site.kubeconfig, 'utf8')).toBe(kubeconfig);
    const idle = await site.succeed('kvorum apply');
    expect(idle).toMatch(/nothing changes[^]*last backup: less than an hour ago/);
    expect(idle).not.toMatch(/differ|warning/);
  });

  step('keeps every process, even when the whole program is delivered again', async () => {
    await site.succeed('kvorum apply --yes --all-steps');
    await site.waitForTraffic();
    expect(await site.onHosts(PROCESSES)).toEqual(processes);
  });
});
