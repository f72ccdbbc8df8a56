import { KubernetesVersion } from 'kvorum/kubeadm';

import { supportedContainerd } from '../../lib/kubeadm/facts/containerd-support';

it('lists the minimum patch release of each containerd series', () => {
  expect(supportedContainerd(KubernetesVersion.of('1.34.3'))).toEqual(['1.6.39', '1.7.28', '2.0.6', '2.1.3']);
});

it('is empty for a version that upstream does not list', () => {
  expect(supportedContainerd(KubernetesVersion.of('1.99.0'))).toEqual([]);
});
