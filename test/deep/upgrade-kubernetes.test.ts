/** A cluster of the lab gets the next minor version by its runbook, which is killed between two masters. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { KubernetesPrograms } from 'kvorum/kubeadm';
import { ClusterShape, Operation } from 'kvorum/operations';

import { ignitionLab } from '../clusters/cluster-lab';
import { KubeadmCluster } from '../clusters/kubeadm-cluster';
import { Operator } from '../clusters/operator';
import { clusterWith, nodeLocal } from '../clusters/programs';
import { CI_RELEASE, RELEASES } from '../judges/kubernetes/releases';
import { buildDownloads, DOWNLOADS } from '../lab/releases';
import { silentStderr } from '../support/stderr';

const NEXT = RELEASES[35];
silentStderr();

/** The hosts of the lab have cgroup v1. Since 1.35 the kubelet has to be told that this is meant. */
const ALLOW_CGROUP_V1 = [
  'kubectl -n kube-system get configmap kubelet-config -o yaml',
  "sed '/^    kind: KubeletConfiguration/i\\    failCgroupV1: false'",
  'kubectl replace -f -',
].join(' | ');

test('1.34 to 1.35', async () => {
  const downloads = await buildDownloads(CI_RELEASE);
  const [kubeadm = '', kubelet = '', kubectl = ''] = DOWNLOADS.map((name) =>
    readFileSync(join(downloads, `${name}.sha256`), 'utf8'),
  );
  const programs = KubernetesPrograms.download({
    baseUrl: `${ignitionLab.servers.releaseMirror}/v${CI_RELEASE}/bin/linux/amd64`,
    sha256: { kubeadm, kubelet, kubectl },
  });
  const cluster = KubeadmCluster.of(
    clusterWith(() => nodeLocal(true), { kubeadm: { programs } }),
    true,
    false,
  );
  try {
    const { lab, hosts } = cluster;
    await lab.boot();
    await lab.settle(600);
    await ignitionLab.servers.publish(NEXT);
    await lab.shell('master01', ALLOW_CGROUP_V1);
    const operator = new Operator(cluster);
    const operation = Operation.upgradeKubernetes({
      ...{ to: NEXT, programs: '/opt/bin', patches: '/etc/kvorum/patches' },
      ignorePreflightErrors: ['SystemVerification', 'CoreDNSUnsupportedPlugins', 'CoreDNSMigration'],
    });
    const all = hosts.map(({ name, address }) => ({ name, address }));
    const shape = ClusterShape.kubeadm({
      ...{ name: 'lab', kubernetes: CI_RELEASE, etcd: EtcdVersion.V3_6, endpoint: 'api.lab.internal:8443' },
      ...{ masters: all.slice(0, 3), workers: all.slice(3) },
    });
    const args = ['--programs', await buildDownloads(NEXT)];
    const { sent, failed } = await operator.run(operation, shape, { args, killAt: 'upgrade-master02', limit: 2400 });
    // Each API server restarts twice, and the hosts are slow.
    expect(failed / sent).toBeLessThan(0.05);
    const nodes = await operator.kubectl('get', 'nodes', '--no-headers');
    expect(nodes.trim().split('\n')).toEqual(
      all.map(({ name }) => expect.stringMatching(new RegExp(`^${name} +Ready .*v${NEXT}$`))),
    );
    await lab.settle(200);
    await operator.stop();
  } finally {
    await cluster.stop();
  }
}, 3_600_000);
