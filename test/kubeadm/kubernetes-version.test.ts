import { KubernetesVersion } from 'kvorum/kubeadm';

import { ETCD_OF_KUBERNETES } from '../../lib/etcd/of-kubernetes';
import { KUBERNETES } from '../../lib/kubeadm/facts/kubernetes-facts';
import { errorOf, sentence } from '../support/errors';

const NEWEST = Math.max(...Object.keys(KUBERNETES).map(Number));

const of = (version: string) => KubernetesVersion.of(version);

it.each(['1.36.3', 'v1.36.3'])('accepts %s', (text) => {
  const version = of(text);
  expect([version.version, version.tag, version.minor, version.patch, String(version)]).toEqual([
    ...['1.36.3', 'v1.36.3', 36, 3, '1.36.3'],
  ]);
  expect([35, 36, 37].map((minor) => version.isAtLeast(minor))).toEqual([true, true, false]);
});

it.each(['', '1.36', 'v1.36', '1.36.x', '1.36.3-rc.0', '1.36.03', '1.36.3\n', '2.0.0', undefined, 1.36])(
  'rejects %p, which has no patch level',
  (text) => {
    expect(() => of(text as string)).toThrow('KV6510');
  },
);

it('rejects a version that is too old, with the reason', () => {
  const error = errorOf(() => of('1.30.14'));
  const reason = 'its kubeadm does not read kubeadm.k8s.io/v1beta4, in which configurations are written';
  expect([error.code, sentence(error), error.allowed]).toEqual(['KV6511', reason, '1.31 and later']);
});

it('treats a later version like the newest known one', () => {
  expect([NEWEST - 1, NEWEST, NEWEST + 1].map((minor) => of(`1.${minor}.0`).knownMinor)).toEqual([
    NEWEST - 1,
    NEWEST,
    NEWEST,
  ]);
});

it('has the etcd version of each release', () => {
  expect(Object.keys(ETCD_OF_KUBERNETES)).toEqual(Object.keys(KUBERNETES));
});

it('lists the images as kubeadm does', () => {
  // `kubeadm config images list` of 1.34.4.
  expect(of('1.34.4').images()).toEqual([
    'registry.k8s.io/kube-apiserver:v1.34.4',
    'registry.k8s.io/kube-controller-manager:v1.34.4',
    'registry.k8s.io/kube-scheduler:v1.34.4',
    'registry.k8s.io/kube-proxy:v1.34.4',
    'registry.k8s.io/coredns/coredns:v1.12.1',
    'registry.k8s.io/pause:3.10.1',
    'registry.k8s.io/etcd:3.6.5-0',
  ]);
  expect(of('1.34.4').images('registry.example.org/k8s').slice(4, 6)).toEqual([
    'registry.example.org/k8s/coredns:v1.12.1',
    'registry.example.org/k8s/pause:3.10.1',
  ]);
});

it('patch releases of one minor version can have different etcd versions', () => {
  const etcdOf = (version: string) => of(version).images().at(-1)?.split(':')[1];
  expect(['1.33.0', '1.33.5', '1.33.6', '1.33.13'].map(etcdOf)).toEqual([
    ...['3.5.21-0', '3.5.21-0', '3.5.24-0', '3.5.24-0'],
  ]);
  expect(['1.33.5', '1.34.0', '1.36.1', '1.37.2'].map((version) => of(version).etcd.version)).toEqual([
    ...['3.5', '3.6', '3.6', '3.7'],
  ]);
});

it('has the requirements of each version', () => {
  expect(of('1.34.4')).toMatchObject({ refusesCgroupV1: false, mountsFlexVolumes: true });
  expect(of('1.35.4')).toMatchObject({ refusesCgroupV1: true, mountsFlexVolumes: true });
  expect(of('1.36.3')).toMatchObject({ refusesCgroupV1: true, mountsFlexVolumes: false });
  expect(of('1.36.3').featureGates[0]).toEqual({ name: 'NodeLocalCRISocket', enabledByDefault: true, locked: true });
});

it('is recognized across copies of the library', () => {
  expect([of('1.36.3'), '1.36.3', null, {}].map((x) => KubernetesVersion.isKubernetesVersion(x))).toEqual([
    ...[true, false, false, false],
  ]);
});
