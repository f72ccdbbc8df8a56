import { balancerImages } from '../balancers';
import type { ClusterPlan } from '../cluster-plan';
import { backupImages } from '../etcd-backup';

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
      ...backupImages(input),
      ...ofNetwork,
      ...(toolImage === undefined ? [] : [toolImage]),
    ]),
  ].sort();
}

/** The image of a container in a manifest. */
const IMAGE = /^[ \t-]*"?image"?:[ \t]*["']?([^\s"',]+)/gm;
