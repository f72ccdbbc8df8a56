import { intermediateEtcd } from '../../etcd/of-kubernetes';
import { REGISTRY } from '../configuration/cluster-configuration';
import { backupImages } from '../configuration/etcd-backup';
import type { ClusterPlan } from '../props/cluster-plan';
import { balancerImages } from './balancers';

/** The images that a cluster's hosts need, as far as the program defines them, sorted and without duplicates. */
export function clusterImages(plan: ClusterPlan): readonly string[] {
  const { props, input } = plan;
  const { kubernetesVersion, imageRepository, kubeProxy, coreDns, network, toolImage } = props;
  const leftOut = [
    ...(kubeProxy === false ? ['kube-proxy'] : []),
    ...(coreDns === false ? ['coredns'] : []),
    ...(input.etcd?.external === undefined ? [] : ['etcd']),
  ];
  const own = kubernetesVersion
    .images(imageRepository)
    .filter((image) => !leftOut.some((name) => image.includes(`/${name}:`)));
  const ofNetwork = [...(network.text ?? '').matchAll(IMAGE)].map(([, image = '']) => image);
  return [
    ...new Set([
      ...own,
      ...balancerImages(plan),
      ...backupImages(input, props),
      ...ofNetwork,
      ...(toolImage === undefined ? [] : [toolImage]),
    ]),
  ].sort();
}

/** The images that only the upgrade from the deployed Kubernetes version needs. */
export function upgradeImages({ props, input }: ClusterPlan, deployed: string | undefined): readonly string[] {
  if (deployed === undefined || input.etcd?.external !== undefined) return [];
  const etcd = intermediateEtcd(deployed, props.kubernetesVersion.version);
  return etcd === undefined ? [] : [`${props.imageRepository ?? REGISTRY}/etcd:${etcd}-0`];
}

/** The image of a container in a manifest. */
const IMAGE = /^[ \t-]*"?image"?:[ \t]*["']?([^\s"',]+)/gm;
