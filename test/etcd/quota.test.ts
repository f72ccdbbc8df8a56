/** The work volumes of backups, drills and restore Pods follow the etcd quota. */
import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdBackup, EtcdRestorePod, EtcdVersion, ExternalEtcd, MemberForm, ResticRepository } from 'kvorum/etcd';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

import { kubeadm, lab, MASTERS } from '../kubeadm/clusters';

const GIB = 2 ** 30;
const toolImage = 'curlimages/curl:8.10.1';
const IMAGES = { version: EtcdVersion.V3_6, image: 'registry.k8s.io/etcd:3.6.8-0', toolImage };
const offCluster = new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' });
const backup = { offCluster, drill: {} };
const flags = (gib: number) => ({ 'quota-backend-bytes': String(gib * GIB) });

let app: ClusterApp;
beforeEach(() => (app = ClusterApp.forTesting()));

/** Adds a restore Pod for a file and one for a copy. Returns the sizes of all Pods, in the order of their creation. */
function sizesIn(scope: Chart): string {
  const props = { ...IMAGES, namespace: 'recovery' };
  new EtcdRestorePod(scope, 'file', { ...props, snapshotPath: '/srv/snapshot.db', nodeName: 'master-0' });
  new EtcdRestorePod(scope, 'copy', { ...props, offCluster, backupName: 'etcd-backup' });
  const objects = scope.node.findAll().filter((one) => ApiObject.isApiObject(one));
  const json = JSON.stringify(objects.map((object) => object.toJson()));
  return json.match(/(?<="sizeLimit":")\d+Gi/g)!.join(' ');
}

function externalEtcd(quotaBytes: number) {
  const members = [1, 2, 3].map((i) => ({ name: `etcd-${i}`, address: `10.0.9.${i}` }));
  const form = MemberForm.systemd({ program: '/opt/bin/etcd' });
  return new ExternalEtcd({ version: EtcdVersion.V3_6, members, token: 'prod', form, quotaBytes }).connection;
}

test.each([
  [undefined, '10Gi 10Gi 5Gi 10Gi'],
  [1, '10Gi 10Gi 5Gi 10Gi'],
  [3, '15Gi 15Gi 8Gi 15Gi'],
  [8, '40Gi 40Gi 20Gi 40Gi'],
])('Kubeadm with a quota of %s GiB has %s', (gib, sizes) => {
  const distribution = kubeadm({ toolImage, ...(gib && { extraArgs: { etcd: flags(gib) } }) });
  expect(sizesIn(lab(app, distribution, { etcd: { backup } }))).toBe(sizes);
});

test("a program's own backup follows the quota too, unless it has a size", () => {
  const cluster = lab(app, kubeadm({ toolImage, extraArgs: { etcd: flags(4) } }));
  new EtcdBackup(cluster, 'own', { ...IMAGES, hostPath: '/srv/a' });
  new EtcdBackup(cluster, 'sized', { ...IMAGES, hostPath: '/srv/b', workSize: '7Gi' });
  expect(sizesIn(cluster)).toBe('20Gi 7Gi 10Gi 20Gi');
});

describe('ExistingKubeadm', () => {
  const existing = (props: object, etcd: object = {}) =>
    new MultiMasterCluster(app, 'prod', {
      replicas: 1,
      infrastructure: new ExistingHosts({ masters: MASTERS.slice(0, 1) }),
      distribution: new ExistingKubeadm({ kubernetesVersion: KubernetesVersion.of('1.34.3'), toolImage, ...props }),
      etcd: { backup, ...etcd },
    });

  it("has its members' quota", () => {
    expect(sizesIn(existing({ localEtcd: { extraArgs: flags(4) } }))).toBe('20Gi 20Gi 10Gi 20Gi');
  });

  it('has that of an external etcd', () => {
    expect(sizesIn(existing({}, { external: externalEtcd(6 * GIB) }))).toBe('30Gi 30Gi 15Gi 30Gi');
  });
});

test('outside a cluster, only the backup of an external etcd knows a quota', () => {
  const chart = new Chart(app, 'etcd', { namespace: 'kube-system' });
  new EtcdBackup(chart, 'backup', { ...IMAGES, hostPath: '/srv/a', external: externalEtcd(4 * GIB) });
  expect(sizesIn(chart)).toBe('20Gi 5Gi 10Gi');
});

describe('Deckhouse', () => {
  const deckhouse = (controlPlaneManager: object) =>
    new MultiMasterCluster(app, 'prod', {
      replicas: 3,
      distribution: new Deckhouse({ release: DeckhouseRelease.V1_77, controlPlaneManager }),
      etcd: { backup: { offCluster } },
    });

  it('has room for the largest quota that it may choose', () => {
    expect(sizesIn(deckhouse({}))).toBe('40Gi 20Gi 40Gi');
  });

  it('follows maxDbSize, also after a patch', () => {
    const cluster = deckhouse({ etcd: { maxDbSize: 2 * GIB } });
    const settings = cluster.node
      .findAll()
      .find((one) => ApiObject.isApiObject(one) && one.name === 'control-plane-manager');
    ApiObject.of(settings!).addJsonPatch(JsonPatch.replace('/spec/settings/etcd/maxDbSize', 4 * GIB));
    expect(sizesIn(cluster)).toBe('20Gi 10Gi 20Gi');
  });
});
