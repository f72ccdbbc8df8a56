import { ClusterApp } from 'kvorum';
import type { KubeadmExtraArgs } from 'kvorum/kubeadm';
import { KubernetesVersion } from 'kvorum/kubeadm';

import { errorsOf } from '../support/errors';
import { silentStderr } from '../support/stderr';
import { kubeadm, lab } from './clusters';

silentStderr();

const faultsOf = (version: string, extraArgs: KubeadmExtraArgs): readonly string[] =>
  errorsOf(() =>
    lab(ClusterApp.forTesting(), kubeadm({ kubernetesVersion: KubernetesVersion.of(version), extraArgs })),
  ).map(({ message }) => message);

test.each<[string, string, KubeadmExtraArgs, RegExp]>([
  [
    'a flag that is gone',
    '1.33.5',
    { apiServer: { 'cloud-provider': 'external' } },
    /^KV6618 \[lab distribution.extraArgs.apiServer.cloud-provider\]: kube-apiserver 1.33 has no flag --cloud-provider: it was removed in 1.33/,
  ],
  [
    'a flag of the kubelet that is gone',
    '1.36.3',
    { kubelet: { 'pod-infra-container-image': 'registry.example.org/pause:3.10' } },
    /kubelet 1.36 has no flag --pod-infra-container-image: it was removed in 1.35/,
  ],
  [
    'a flag of cAdvisor that is gone',
    '1.37.2',
    { kubelet: { containerd: '/run/containerd/containerd.sock' } },
    /kubelet 1.37 has no flag --containerd: it was removed in 1.37/,
  ],
  [
    'a flag of the cloud controller manager',
    '1.36.3',
    { controllerManager: { 'concurrent-node-status-updates': '2' } },
    /kube-controller-manager 1.36 has no flag --concurrent-node-status-updates/,
  ],
  [
    'a flag that comes later',
    '1.34.4',
    { apiServer: { 'tls-curve-preferences': 'X25519' } },
    /no flag --tls-curve-preferences: it was added in 1.36/,
  ],
  [
    'a misspelt flag',
    '1.34.4',
    { apiServer: { 'enable-admission-plugin': 'NodeRestriction' } },
    /has no flag --enable-admission-plugin\n[^]*write enable-admission-plugins/,
  ],
  [
    'a setting that never was a flag',
    '1.34.4',
    { kubelet: { 'shutdown-grace-period': '45s' } },
    /no flag --shutdown-g/,
  ],
  [
    'an admission plugin that is gone',
    '1.34.4',
    { apiServer: { 'enable-admission-plugins': 'NodeRestriction,PodSecurityPolicy' } },
    /kube-apiserver 1.34 has no admission plugin PodSecurityPolicy/,
  ],
  [
    'one that comes later',
    '1.31.14',
    { apiServer: { 'enable-admission-plugins': 'PodTopologyLabels' } },
    /no admission plugin PodTopologyLabels: it was added in 1.33/,
  ],
])('%s is rejected', (_, version, extraArgs, message) => {
  expect(faultsOf(version, extraArgs)).toEqual([expect.stringMatching(message)]);
});

test.each<[string, KubeadmExtraArgs]>([
  ['1.32.9', { apiServer: { 'cloud-provider': 'external' } }],
  ['1.34.4', { kubelet: { 'pod-infra-container-image': 'registry.example.org/pause:3.10', v: '4' } }],
  ['1.36.3', { kubelet: { containerd: '/run/containerd/containerd.sock' } }],
  ['1.37.2', { apiServer: { 'audit-webhook-mode': 'batch', 'enable-admission-plugins': 'NodeRestriction' } }],
  ['1.31.14', { controllerManager: { 'concurrent-rc-syncs': '5' }, scheduler: { 'kube-api-qps': '100' } }],
])('flags that exist in %s are accepted', (version, extraArgs) => {
  expect(faultsOf(version, extraArgs)).toEqual([]);
});
