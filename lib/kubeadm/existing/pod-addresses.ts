import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { Fields } from '../../core/schema/fields-at';
import { stringAt } from '../../core/schema/fields-at';
import { Cidr } from '../../core/values/ip';
import { CLUSTER } from '../facts/codes/cluster';
import { nodeMask, podRoom, USUAL_PODS } from '../validation/subnet-sizes';
import type { WrittenFlag } from './documents';
import { componentOfPod, flagsAt, lastValues } from './documents';

/** A problem, and the document that has it. */
export type DocumentProblem = readonly [Fields, Diagnostic];

/** Reports settings in a cluster's documents that let a node accept more Pods than it has addresses. */
export function validatePodAddress(documents: readonly Fields[]): readonly DocumentProblem[] {
  const [network] = documents.flatMap(nodeNetworkOf);
  if (network === undefined) return [];
  const { mostPods, message } = podRoom(nodeMask({ extraArgs: { controllerManager: lastValues(network.flags) } }));
  const limits = documents.flatMap((document) => podLimitsOf(document).map((limit) => ({ document, ...limit })));
  const mask = network.flags.findLast(({ name }) => /^node-cidr-mask-size(?:-ipv4)?$/.test(name));
  if (limits.length === 0 && mask !== undefined)
    limits.push({
      document: network.document,
      property: mask.property,
      pods: USUAL_PODS,
      given: `maxPods ${USUAL_PODS}, the default`,
    });
  return limits
    .filter(({ pods }) => pods > mostPods)
    .map(({ document, property, given }) => [
      document,
      problem(CLUSTER.fewPodAddresses, property, message, { given, allowed: `maxPods up to ${mostPods}` }),
    ]);
}

/** The controller manager's flags, if a document makes it allocate IPv4 networks to the nodes. */
function nodeNetworkOf(
  document: Fields,
): readonly { readonly document: Fields; readonly flags: readonly WrittenFlag[] }[] {
  const pod = componentOfPod(document);
  const flags = pod?.component === 'controllerManager' ? pod.flags : flagsAt(document, 'controllerManager.extraArgs');
  const {
    'cluster-cidr': subnets = stringAt(document, 'networking', 'podSubnet') ?? '',
    'allocate-node-cidrs': allocates = String(pod === undefined),
  } = lastValues(flags);
  const hasIpv4 = subnets.split(',').some((subnet) => Cidr.lenient(subnet) !== undefined);
  return allocates === 'true' && hasIpv4 ? [{ document, flags }] : [];
}

function podLimitsOf(
  document: Fields,
): readonly { readonly property: string; readonly pods: number; readonly given: string }[] {
  const { kind, maxPods } = document;
  if (kind === 'KubeletConfiguration')
    // To the kubelet, 0 means unset.
    return typeof maxPods === 'number' && maxPods !== 0
      ? [{ property: 'maxPods', pods: maxPods, given: String(maxPods) }]
      : [];
  return flagsAt(document, 'nodeRegistration.kubeletExtraArgs')
    .filter(({ name }) => name === 'max-pods')
    .map(({ property, value }) => ({ property, pods: Number(value), given: value }));
}
