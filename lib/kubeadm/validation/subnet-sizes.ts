import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, patternProblem } from '../../core/errors/diagnostic';
import { Cidr } from '../../core/values/ip';
import { kubeletSettings } from '../configuration/kubelet-settings';
import { CLUSTER } from '../facts/codes/cluster';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmProps } from '../props/kubeadm-props';

const PODS = 'distribution.network.podSubnet';
const NARROWEST = 28;
const MASK = 'node-cidr-mask-size';
/** The approximate number of host-network Pods on a node: kube-proxy, the Pod network, exporters. */
const HOST_PODS = 3;
/** The kubelet's default for maxPods. */
export const USUAL_PODS = 110;

type Networks = Pick<KubeadmProps, 'serviceSubnet' | 'extraArgs'> & {
  readonly network: { readonly podSubnet?: string };
};

/** Reports networks that kubeadm rejects because of their size. */
export function validateSubnetSize(props: Networks): readonly Diagnostic[] {
  const mask = nodeMask(props);
  const limits = [
    ['distribution.serviceSubnet', props.serviceSubnet, 12, NARROWEST],
    [PODS, props.network.podSubnet, mask - 16, Math.min(mask, NARROWEST)],
  ] as const;
  return limits.flatMap(([property, given = '', widest, narrowest]) => {
    const prefix = Cidr.lenient(given)?.prefix;
    if (prefix === undefined || !(prefix < widest || prefix > narrowest)) return [];
    const message = `the network is too ${prefix < widest ? 'large' : 'small'}`;
    return [problem(CLUSTER.subnetSize, property, message, { given, allowed: `/${widest} to /${narrowest}` })];
  });
}

/** Reports a Pod network that is too small for the hosts, or for one more host. */
export function podSubnetAdvice({ props, hosts }: ClusterPlan): readonly Diagnostic[] {
  const { podSubnet, path = '', text = '' } = props.network;
  const pods = Cidr.lenient(podSubnet);
  if (pods === undefined) return [];
  const mask = nodeMask(props);
  const room = 2 ** (mask - pods.prefix);
  if (!(room <= hosts.length)) return [];
  // Other Pod networks may assign addresses themselves.
  const isFatal = room < hosts.length && `${path}${text}`.includes('kube-flannel');
  const message = `the Pod network is too small: each host takes a /${mask}: there is room for ${room}, and the cluster has ${hosts.length}`;
  const more = { given: pods.toString(), allowed: `a /${mask - Math.ceil(Math.log2(hosts.length + 1))} or larger` };
  return [problem(isFatal ? CLUSTER.noPodNetwork : CLUSTER.fewPodNetworks, PODS, message, more)];
}

/** Reports masks that make the controller manager exit. */
export function validateNodeMask({ extraArgs }: Networks): readonly Diagnostic[] {
  const flags = extraArgs?.controllerManager ?? {};
  const masks = Object.entries(flags).filter(([name]) => name.startsWith(MASK));
  return masks.flatMap(([name, given]) => {
    const property = `distribution.extraArgs.controllerManager.${name}`;
    if (!/^\d+$/.test(given)) return [patternProblem(property, given, 'the length of a prefix, for example 24')];
    const isSecond = name !== MASK && flags[MASK] !== undefined && Number(flags[MASK]) !== 0 && Number(given) !== 0;
    if (!isSecond) return [];
    const message = `the controller manager does not start if this flag is combined with ${MASK}`;
    return [problem(CLUSTER.ownedFlag, property, message, { given, fix: 'leave the flag out' })];
  });
}

/** Reports hosts that accept more Pods than their part of the network has addresses for. */
export function podAddressAdvice({ props, hosts }: ClusterPlan): readonly Diagnostic[] {
  if (props.network.podSubnet === undefined) return [];
  const mask = nodeMask(props);
  const { message, mostPods } = podRoom(mask);
  const crowded = hosts.filter((host) => (kubeletSettings(props, host).maxPods ?? USUAL_PODS) > mostPods);
  if (crowded.length === 0) return [];
  const given = `maxPods of ${crowded[0]!.name}${crowded.length > 1 ? ` and ${crowded.length - 1} more` : ''}`;
  return [problem(CLUSTER.fewPodAddresses, 'distribution.kubelet.maxPods', message, { given })];
}

/** The highest maxPods for a node with a network of this size, and the message for a higher one. */
export function podRoom(mask: number): { readonly mostPods: number; readonly message: string } {
  // Excludes the network, gateway and broadcast addresses.
  const room = 2 ** (32 - mask) - 3;
  // Host-network Pods need no address.
  return {
    mostPods: room + HOST_PODS,
    message: `a /${mask} has addresses for only ${room} Pods, but maxPods allows more`,
  };
}

/** The prefix length of each node's IPv4 network. */
export function nodeMask({ extraArgs }: Pick<Networks, 'extraArgs'>): number {
  const flags = extraArgs?.controllerManager ?? {};
  return Number(flags[`${MASK}-ipv4`] ?? flags[MASK] ?? 24);
}
