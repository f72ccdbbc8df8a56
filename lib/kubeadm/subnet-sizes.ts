import type { ShapeFault } from '../core/check-shape';
import { fault } from '../core/fault';
import { Cidr } from '../core/ip';
import { CLUSTER } from './cluster-codes';
import type { ClusterPlan } from './cluster-plan';
import type { KubeadmProps } from './kubeadm-props';

const PODS = 'distribution.network.podSubnet';
const NARROWEST = 28;

type Networks = Pick<KubeadmProps, 'serviceSubnet' | 'extraArgs'> & {
  readonly network: { readonly podSubnet?: string };
};

/** Networks that kubeadm refuses for their size. */
export function subnetSizeFaults(props: Networks): readonly ShapeFault[] {
  const mask = nodeMask(props);
  const limits = [
    ['distribution.serviceSubnet', props.serviceSubnet, 12, NARROWEST],
    [PODS, props.network.podSubnet, mask - 16, Math.min(mask, NARROWEST)],
  ] as const;
  return limits.flatMap(([property, given = '', widest, narrowest]) => {
    const prefix = Cidr.lenient(given)?.prefix;
    if (prefix === undefined || !(prefix < widest || prefix > narrowest)) return [];
    const message = `the network is too ${prefix < widest ? 'large' : 'small'}`;
    return [fault(CLUSTER.subnetSize, property, message, { given, allowed: `/${widest} to /${narrowest}` })];
  });
}

/** A network of Pods that is too small for the hosts, or for one more. */
export function podSubnetAdvice({ props, hosts }: ClusterPlan): readonly ShapeFault[] {
  const { podSubnet, path = '', text = '' } = props.network;
  const pods = Cidr.lenient(podSubnet);
  if (pods === undefined) return [];
  const mask = nodeMask(props);
  const room = 2 ** (mask - pods.prefix);
  if (!(room <= hosts.length)) return [];
  // Other Pod networks may assign addresses themselves.
  const isFatal = room < hosts.length && `${path}${text}`.includes('kube-flannel');
  const message = `each host takes a /${mask}: there is room for ${room}, and the cluster has ${hosts.length}`;
  const more = { given: pods.toString(), allowed: `a /${mask - Math.ceil(Math.log2(hosts.length + 1))} or larger` };
  return [fault(isFatal ? CLUSTER.noPodNetwork : CLUSTER.fewPodNetworks, PODS, message, more)];
}

function nodeMask({ extraArgs }: Networks): number {
  const flags = extraArgs?.controllerManager ?? {};
  return Number(flags['node-cidr-mask-size-ipv4'] ?? flags['node-cidr-mask-size'] ?? 24);
}
