import { Tokenization } from 'cdktf';
import type { IConstruct } from 'constructs';

import { isAttached } from '../../core/construct-path';
import type { Finding } from '../../core/errors/finding';
import { asWarning } from '../../core/errors/finding-type';
import { Findings } from '../../core/errors/findings';
import { onceFor } from '../../core/once-for';
import type { ClusterContext } from '../../roles/cluster-context';
import { CLOUD } from '../codes';
import type { PlannedMachine } from '../planned-machines';
import { cloudHostname } from '../planned-machines';
import type { YandexCloudProps } from '../yandex-cloud-props';

/** A cluster, and what it takes from its network. */
interface NetworkUser {
  readonly cluster: IConstruct;
  readonly isDeployed: boolean;
  readonly network: string;
  readonly hostnames: readonly string[];
  readonly addresses: readonly string[];
}

const usersOf = onceFor<IConstruct, NetworkUser[]>(() => []);

/** Compares a cluster's host names and addresses with those of the earlier clusters in its network, at each synth. */
export function compareNetworkUsers(
  { chart: cluster, deployed }: ClusterContext,
  networkId: string,
  props: YandexCloudProps,
  machines: readonly PlannedMachine[],
): void {
  const users = usersOf(cluster.node.root);
  const user = {
    cluster,
    isDeployed: deployed !== undefined,
    network: identify(networkId),
    hostnames: machines.map(({ host }) => cloudHostname(props, host.name)),
    addresses: machines.map(({ address }) => address),
  };
  const earlier = users.filter(({ network }) => network === user.network);
  users.push(user);
  Findings.of(cluster).addCheck(() =>
    earlier.filter((other) => isAttached(other.cluster)).flatMap((other) => findClashes(user, other)),
  );
}

/** Each read of a resource's ID returns another token, so references are compared by what they refer to. */
function identify(networkId: string): string {
  const reference = Tokenization.reverseString(networkId).firstToken as
    { readonly identifier?: string; readonly originStack?: IConstruct } | undefined;
  return reference?.identifier === undefined
    ? networkId
    : `${reference.originStack?.node.path} ${reference.identifier}`;
}

function findClashes(user: NetworkUser, other: NetworkUser): readonly Finding[] {
  const checks = [
    { type: CLOUD.sharedHostname, key: 'hostnames', noun: 'host names', option: 'hostnamePrefix' },
    { type: CLOUD.sharedAddress, key: 'addresses', noun: 'private addresses', option: 'addressOffset' },
  ] as const;
  return checks.flatMap(({ type, key, noun, option }) => {
    const shared = user[key].filter((value) => other[key].includes(value));
    if (shared.length === 0) return [];
    const details = {
      message: `the same ${noun} are used by the cluster ${other.cluster.node.path}, which is in the same network`,
      property: `infrastructure.${option}`,
      given: shared.join(', '),
      allowed: `${noun} that are unique in the network`,
    };
    return [{ type: user.isDeployed && other.isDeployed ? asWarning(type) : type, scope: user.cluster, details }];
  });
}
