/** A restore Pod takes etcd's version and image from its cluster. */
import { Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdRestorePod, EtcdVersion } from 'kvorum/etcd';
import type { EtcdRestorePodProps } from 'kvorum/etcd';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { ExistingKubeadmProps, KubeadmProps } from 'kvorum/kubeadm';

import { kubeadm, lab } from '../kubeadm/clusters';
import { byHand } from '../kubeadm/existing-clusters';
import { refusals } from '../support/errors';

const SOURCE = { nodeName: 'master01', snapshotPath: '/var/backups/etcd/snapshot.db', namespace: 'recovery' };

/** The image, and the program that restores, which depends on the version. */
function etcdIn(scope: Construct, props: EtcdRestorePodProps = {}): string {
  const { spec } = new EtcdRestorePod(scope, 'restore', { ...SOURCE, ...props }).resource.toJson();
  expect(spec.initContainers[0].image).toBe(spec.containers[0].image);
  return `${spec.containers[0].image} ${spec.initContainers[0].command[0]}`;
}

const withKubeadm = (props: Partial<KubeadmProps> = {}) => lab(ClusterApp.forTesting(), kubeadm(props));

function existing(props: Partial<ExistingKubeadmProps>): Construct {
  const app = ClusterApp.forTesting();
  byHand(props)(app);
  return app.node.findChild('prod');
}

const withDeckhouse = (release: DeckhouseRelease) =>
  new MultiMasterCluster(ClusterApp.forTesting(), 'prod', { replicas: 3, distribution: new Deckhouse({ release }) });

test.each<[string, () => Construct]>([
  ['registry.k8s.io/etcd:3.6.8-0 etcdutl', withKubeadm],
  ['registry.k8s.io/etcd:3.5.21-0 etcdctl', () => withKubeadm({ kubernetesVersion: KubernetesVersion.of('1.33.2') })],
  ['mirror.example.org/k8s/etcd:3.6.8-0 etcdutl', () => withKubeadm({ imageRepository: 'mirror.example.org/k8s' })],
  ['registry.k8s.io/etcd:3.6.5-0 etcdutl', () => new Chart(existing({}), 'recovery')],
  [
    'quay.io/coreos/etcd:v3.5.22 etcdctl',
    () => existing({ localEtcd: { imageRepository: 'quay.io/coreos', imageTag: 'v3.5.22' } }),
  ],
  ['registry.k8s.io/etcd:3.5.24-0 etcdctl', () => withDeckhouse(DeckhouseRelease.V1_70)],
  ['registry.k8s.io/etcd:3.6.8-0 etcdutl', () => withDeckhouse(DeckhouseRelease.V1_76)],
])('runs %s', (expected, cluster) => {
  expect(etcdIn(cluster())).toBe(expected);
});

test('every Deckhouse release has an image', () => {
  for (const release of DeckhouseRelease.all()) {
    expect(etcdIn(withDeckhouse(release))).toContain(`etcd:${release.etcdVersion.version}.`);
  }
});

test('the props take precedence', () => {
  expect(etcdIn(withKubeadm(), { image: 'own.example.org/etcd:3.6.1' })).toBe('own.example.org/etcd:3.6.1 etcdutl');
  const older = { version: EtcdVersion.V3_5, image: 'own.example.org/etcd:3.5.1' };
  expect(etcdIn(withKubeadm(), older)).toBe('own.example.org/etcd:3.5.1 etcdctl');
  expect(etcdIn(withKubeadm(), { version: EtcdVersion.V3_6 })).toBe('registry.k8s.io/etcd:3.6.8-0 etcdutl');
});

test("a prop for another version is not combined with the cluster's", () => {
  expect(refusals(() => etcdIn(withKubeadm(), { version: EtcdVersion.V3_5 }))).toEqual(['KV1202 image']);
  expect(refusals(() => etcdIn(withKubeadm(), { image: 'own.example.org/etcd:3.5.1' }))).toEqual(['KV4503 image']);
});

test('next to a cluster, both props are required', () => {
  const chart = new Chart(withKubeadm().node.root, 'recovery');
  expect(refusals(() => etcdIn(chart))).toEqual(['KV1202 version', 'KV1202 image']);
});
