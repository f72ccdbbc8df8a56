import { Token } from 'cdktf';

import type { CloudFacts, TargetGroup } from '../terraform/apply-script';
import { toStateId } from '../terraform/state-address';
import { ComputeDisk } from './bindings/compute/compute-disk';
import { ComputeInstance } from './bindings/compute/compute-instance';
import { LbNetworkLoadBalancer } from './bindings/lb-network-load-balancer';
import { LbTargetGroup } from './bindings/lb-target-group';
import { VpcNetwork } from './bindings/vpc/vpc-network';
import { VpcSecurityGroup } from './bindings/vpc/vpc-security-group';
import { VpcSecurityGroupRule } from './bindings/vpc/vpc-security-group-rule';
import { formatZones, UNNAMED_ZONES } from './facts/zones';
import { findLookup } from './lookups';
import { targetsOf } from './network/cluster-access';
import type { PlannedMachine } from './planned-machines';
import type { YandexCloudProps } from './yandex-cloud-props';

/** What the scripts need to know about a cluster in Yandex Cloud. */
export function cloudFacts(
  cluster: string,
  { folderId, masters, workers, publicApi }: YandexCloudProps,
  machines: readonly PlannedMachine[],
): CloudFacts {
  const targetGroup = (name: string, role: 'master' | 'worker'): TargetGroup => ({
    group: `${LbTargetGroup.tfResourceType}.${toStateId(`${cluster}-${name}`)}`,
    balancer: `${LbNetworkLoadBalancer.tfResourceType}.${toStateId(`${cluster}-${name}`)}`,
    addresses: targetsOf(machines, role).map(({ address }) => address),
  });
  const api = publicApi === true ? targetGroup('api', 'master') : undefined;
  return {
    folderId: Token.isUnresolved(folderId) ? undefined : folderId,
    namedTypes: [ComputeInstance, ComputeDisk, VpcNetwork, VpcSecurityGroup].map((one) => one.tfResourceType),
    namePattern: ({ id, hosts, master, destroys }) => {
      if (id.endsWith('-network')) return `${cluster}(-masters|-workers)?`;
      if (id.endsWith('-workers')) return `${cluster}-worker-[0-9]+`;
      return `${cluster}-${master === undefined ? destroys : hosts[0]}(-etcd)?`;
    },
    ruleType: VpcSecurityGroupRule.tfResourceType,
    apiBalancer: api?.balancer,
    targetGroups: [api, workers?.balancer && targetGroup('workers', 'worker')].filter((one) => one !== undefined),
    findLookup,
    startCommand: 'yc compute instance start --id',
    formerZones: formatZones(UNNAMED_ZONES),
    hasGateways: (masters.publicAddresses ?? false) !== false,
  };
}
