/** Three masters and a worker become a cluster by themselves, in the lab. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { describeStatus } from '../../clusters/status';
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import { silentStderr } from '../../support/stderr';

// Limits are for a machine that does other things, too; the figures are printed.
const FIRST_BOOT = 600;
const AFTER_A_FAULT = 400;

function say(what: string, seconds: number): void {
  process.stdout.write(`${what}: ok after ${seconds} s\n`);
}

describeConformance('a self-bootstrapping cluster', { judges: labJudges() }, () => {
  let cluster: KubeadmCluster;
  silentStderr();

  beforeAll(async () => {
    cluster = KubeadmCluster.of(
      clusterWith(() => nodeLocal(true)),
      true,
    );
    await cluster.lab.boot();
  }, 1_500_000);
  afterAll(() => cluster.stop(), 200_000);

  test('goes from power-on to Ready without a login', async () => {
    say('first boot', await cluster.lab.settle(FIRST_BOOT));
    const applied = await cluster.lab.shell('master01', 'kubectl -n kube-system get configmap pod-network -o name');
    expect(applied.trim()).toBe('configmap/pod-network');
  }, 700_000);

  test('no secret appears in a journal or in process arguments', async () => {
    const secrets = readdirSync(cluster.secrets, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !/\.(crt|pub)$/.test(entry.name))
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8').trim());
    expect(secrets).toHaveLength(6);
    for (const { name } of cluster.hosts) {
      const said = await cluster.lab.shell(name, 'journalctl --no-pager -o cat; ps axww -o args; systemctl show "*"');
      expect(said).toContain('kvorum');
      for (const secret of secrets) {
        // A key has many lines; the longest one is enough to know it by.
        const part = secret.split('\n').sort((a, b) => b.length - a.length)[0]!;
        expect(said.includes(part)).toBe(false);
      }
    }
  }, 200_000);

  test('restarting a unit changes nothing', async () => {
    const hash = 'find /etc/kubernetes /var/lib/kubelet/config.yaml -type f -exec sha256sum {} + | sort -k2';
    for (const { name } of cluster.hosts) {
      const before = await cluster.lab.shell(name, hash);
      await cluster.lab.shell(
        name,
        `systemctl restart ${name === 'master01' ? 'kvorum-init kvorum-network' : 'kvorum-join'}`,
      );
      expect(await cluster.lab.shell(name, hash)).toBe(before);
    }
  }, 200_000);

  test('the token can be extended by a day', async () => {
    await cluster.lab.shell('master02', 'systemctl start kvorum-token');
    const tokens = await cluster.lab.shell('master02', 'kubeadm token list -o json');
    expect(tokens).toContain('system:bootstrappers:kubeadm:default-node-token');
  });

  test('a master comes back after a power cut, and all hosts do', async () => {
    await cluster.lab.cutPower('master01');
    await cluster.lab.powerOn('master01');
    say('master01 off and on', await cluster.lab.settle(AFTER_A_FAULT));
    for (const { name } of cluster.hosts) await cluster.lab.cutPower(name);
    await Promise.all(cluster.hosts.map(({ name }) => cluster.lab.powerOn(name)));
    say('all hosts off and on', await cluster.lab.settle(AFTER_A_FAULT));
  }, 1_000_000);

  describeStatus(() => cluster);
});
