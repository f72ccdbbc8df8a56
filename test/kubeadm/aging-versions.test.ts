/** What a Kubernetes version no longer supports, and versions that are no longer supported. */
import { ClusterApp } from 'kvorum';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { ContainerRuntime, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import { codeAndProperty, errorsOf } from '../support/errors';
import { findingsOf } from '../support/findings';
import { hosts, kubeadm, lab } from './clusters';

function found(version: string, props: Partial<KubeadmProps> = {}, infrastructure = hosts()): readonly string[] {
  const app = ClusterApp.forTesting();
  const distribution = kubeadm({ kubernetesVersion: KubernetesVersion.of(version), ...props });
  const errors = errorsOf(() => lab(app, distribution, { infrastructure }));
  return (errors.length > 0 ? errors : findingsOf(app).filter(({ code }) => /^KV668/.test(code))).map(codeAndProperty);
}

it.each([
  ['1.33.4', ['KV6682 distribution.kubernetesVersion']],
  ['1.36.3', []],
])('a new cluster with %s', (version, expected) => {
  expect(found(version)).toEqual(expected);
});

it.each<[Partial<KubeadmProps>, string]>([
  [{ extraArgs: { apiServer: { 'feature-gates': 'SidecarContainers=true' } } }, 'extraArgs.apiServer.feature-gates'],
  [{ kubelet: { featureGates: { SidecarContainers: true } } }, 'kubelet.featureGates.SidecarContainers'],
  [{ kubeProxy: { featureGates: { SidecarContainers: true } } }, 'kubeProxy.featureGates.SidecarContainers'],
])('a feature gate is rejected from the version on that has removed it: %j', (props, property) => {
  const rejected = [`KV6681 distribution.${property}`];
  expect(['1.36.3', '1.37.2', '1.39.0'].map((version) => found(version, props))).toEqual([[], rejected, rejected]);
});

const DEBIAN = MachineOs.debian({ release: '13' });
const OLD = ['KV6680 distribution.runtime'];

it.each([
  ['1.38.0', DEBIAN, ContainerRuntime.containerdPackage(), OLD],
  ['1.37.2', DEBIAN, ContainerRuntime.containerdPackage(), []],
  ['1.38.0', MachineOs.ubuntu({ release: '24.04' }), ContainerRuntime.containerdPackage(), []],
  ['1.38.0', DEBIAN, ContainerRuntime.containerd({ version: '1.7' }), OLD],
  ['1.38.0', DEBIAN, ContainerRuntime.containerd({ version: '2.1' }), []],
])('containerd 1.x is too old from 1.38 on: %s, %s (%#)', (version, os, runtime, expected) => {
  expect(found(version, { runtime }, hosts({ os }))).toEqual(expected);
});
