import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { Finding } from '../../core/errors/finding';
import { findPlainSecrets, rejectPlainSecrets } from '../../core/secrets/plain-secrets';
import { Cidr } from '../../core/values/ip';
import { CLUSTER } from '../facts/codes/cluster';
import { SOFTWARE } from '../facts/codes/software';
import type { ClusterPlan } from '../props/cluster-plan';
import { calicoSettings } from '../props/network/calico';
import { networkObjects } from '../props/network/objects';
import { validateNetworkObjects } from '../props/network/validate-objects';

const AT = 'distribution.network';

/** Checks the objects of a Pod network. `ClusterNetwork.chart` has already rejected some of these problems. */
export function podNetworkAdvice(plan: ClusterPlan): readonly Diagnostic[] {
  const { network } = plan.props;
  if (network.podSubnet === undefined) return [];
  return [
    ...validateNetworkObjects(networkObjects(network), network.podSubnet, {
      secret: AT,
      subnet: `${AT}.podSubnet`,
    }),
    ...calicoAdvice(plan, network.podSubnet),
  ];
}

/**
 * Rejects the values that look like secrets in the other objects of a Pod network, whose manifest everyone can read.
 *
 * @returns The false alarms.
 */
export function checkNetworkSecrets(cluster: IConstruct, { props }: ClusterPlan): readonly Finding[] {
  const others = networkObjects(props.network).filter(({ kind }) => kind !== 'Secret');
  const found = others.map((object) => findPlainSecrets(object, cluster));
  return rejectPlainSecrets(
    found,
    'every user can read the manifest of the Pod network',
    'move it to a Secret in a chart of the cluster',
  );
}

function calicoAdvice({ props, input }: ClusterPlan, podSubnet: string): readonly Diagnostic[] {
  const calico = calicoSettings(props.network);
  if (calico === undefined) return [];
  const problems = calico.pools
    .filter((pool) => !isInside(pool, podSubnet))
    .map((pool) =>
      problem(CLUSTER.otherPodSubnet, `${AT}.podSubnet`, `Calico's operator has the pool ${pool}`, {
        given: podSubnet,
        allowed: `a network that contains ${pool}`,
      }),
    );
  const { address, hosts = [] } = input.endpoint?.virtualIp ?? {};
  if (!calico.takesFirstAddress || hosts.length === 0) return problems;
  const message = `Calico can take the virtual IP ${address} for a host's own address`;
  return [...problems, problem(SOFTWARE.firstFoundAddress, AT, message, { given: 'first-found' })];
}

function isInside(pool: string, subnet: string): boolean {
  const inner = Cidr.lenient(pool);
  return inner !== undefined && Cidr.lenient(subnet)?.contains(inner) === true;
}
