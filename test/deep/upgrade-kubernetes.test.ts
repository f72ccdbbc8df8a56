/** A cluster of the lab gets the next minor version by its runbook, which is killed between two masters. */
import { EtcdVersion } from 'kvorum/etcd';
import { KubernetesPrograms } from 'kvorum/kubeadm';
import { ClusterShape, Operation } from 'kvorum/operations';

import { KubeadmCluster } from '../clusters/kubeadm-cluster';
import { Operator } from '../clusters/operator';
import { clusterWith, nodeLocal } from '../clusters/programs';
import { ClusterLab } from '../judges/cluster-lab';
import { CI_RELEASE, RELEASES } from '../judges/kubernetes-releases';
import { silentStderr } from '../support/stderr';

const NEXT = RELEASES[35];
const HASH = '0'.repeat(64);
silentStderr();

beforeAll(() => ClusterLab.build(), 1_000_000);

/** The hosts of the lab have cgroup v1. Since 1.35 the kubelet has to be told that this is meant. */
const ALLOW_CGROUP_V1 = [
  'kubectl -n kube-system get configmap kubelet-config -o yaml',
  "sed '/^    kind: KubeletConfiguration/i\\    failCgroupV1: false'",
  'kubectl replace -f -',
].join(' | ');

test('1.34 to 1.35', async () => {
  // The lab serves downloads itself, and does not look at their hashes.
  const sha256 = { kubeadm: HASH, kubelet: HASH, kubectl: HASH };
  const programs = KubernetesPrograms.download({ baseUrl: `https://mirror.lab.internal/v${CI_RELEASE}`, sha256 });
  const cluster = KubeadmCluster.of(
    clusterWith(() => nodeLocal(true), { kubeadm: { programs } }),
    true,
  );
  try {
    const { lab, masters, hosts } = cluster;
    await lab.boot();
    // The lab starts the kubelet of its image, whatever the unit says.
    for (const { name } of hosts) await lab.shell(name, 'rm -r /etc/systemd/system/kubelet.service.d');
    await lab.settle(600);
    await ClusterLab.build(NEXT);
    for (const name of masters) await lab.loadImages(name, NEXT);
    await lab.shell('master01', ALLOW_CGROUP_V1);
    const operator = new Operator(cluster);
    const operation = Operation.upgradeKubernetes({
      ...{ to: NEXT, programs: '/opt/bin', patches: '/etc/kvorum/patches' },
      // The program that holds the namespaces of Pods in the lab does not end, as the Job of this check wants.
      ignorePreflightErrors: ['SystemVerification', 'CreateJob', 'CoreDNSUnsupportedPlugins', 'CoreDNSMigration'],
    });
    const all = hosts.map(({ name, address }) => ({ name, address }));
    const shape = ClusterShape.kubeadm({
      ...{ name: 'lab', kubernetes: CI_RELEASE, etcd: EtcdVersion.V3_6, endpoint: 'api.lab.internal:8443' },
      ...{ masters: all.slice(0, 3), workers: all.slice(3) },
    });
    const args = ['--programs', ClusterLab.programsOf(NEXT)];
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
