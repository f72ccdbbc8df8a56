/** The steps of the infrastructures, among those of the distribution. */
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import type { ClusterStep, IInfrastructure } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import { YandexCloud } from 'kvorum/yandex';

import { ENDPOINT, kubeadm } from '../kubeadm/clusters';
import { ON_LIBVIRT } from '../machine/cloud-clusters';
import { backend, PROPS } from '../yandex/cloud-cluster';

function stepsOn(infrastructure: IInfrastructure, phase?: KubeadmProps['phase']): readonly ClusterStep[] {
  const app = ClusterApp.forTesting();
  const endpoint = new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.inImage() });
  const distribution = kubeadm({ phase } as Partial<KubeadmProps>);
  const { steps } = new MultiMasterCluster(app, 'prod', { replicas: 3, distribution, infrastructure, endpoint });
  if (infrastructure instanceof YandexCloud) Findings.of(app).acknowledge('KV7124', 'the configs are erased');
  app.render();
  return steps;
}
const inCloud = (): IInfrastructure => new YandexCloud({ ...PROPS, backend });
const onLibvirt = (): IInfrastructure => new LibvirtHosts({ ...ON_LIBVIRT, os: PROPS.os });
const waiting = (steps: readonly ClusterStep[]): readonly string[] =>
  steps.filter(({ delivers, until }) => delivers === 'stack' && until !== undefined).map(({ id }) => id);

it.each([
  ['Yandex Cloud', inCloud],
  ['libvirt', onLibvirt],
])(
  '%s: no machine is waited for before the cluster exists, and Ignition configs are erased last',
  (_, infrastructure) => {
    const steps = stepsOn(infrastructure());
    const lastStack = steps.findLastIndex(({ delivers }) => delivers === 'stack');
    expect(steps.slice(lastStack + 1).map(({ id }) => id)).toEqual(['create', 'join', 'apply', 'erase-configs']);
    expect(waiting(steps)).toEqual([]);
  },
);

it('masters that join at boot are waited for, one at a time', () => {
  expect(waiting(stepsOn(inCloud(), 'steady'))).toEqual([0, 1, 2].map((i) => `apply-prod-master-${i}`));
});
