import { Token } from 'cdktf';

import type { CloudFacts } from '../terraform/apply-script';
import { toStateId } from '../terraform/state-address';
import { ComputeDisk } from './bindings/compute/compute-disk';
import { ComputeInstance } from './bindings/compute/compute-instance';
import { LbNetworkLoadBalancer } from './bindings/lb-network-load-balancer';
import { VpcNetwork } from './bindings/vpc/vpc-network';
import { VpcSecurityGroup } from './bindings/vpc/vpc-security-group';
import { VpcSecurityGroupRule } from './bindings/vpc/vpc-security-group-rule';
import { formatZones, UNNAMED_ZONES } from './facts/zones';
import type { YandexCloudProps } from './yandex-cloud-props';

/** What the scripts need to know about a cluster in Yandex Cloud. */
export function cloudFacts(cluster: string, { folderId, masters, publicApi }: YandexCloudProps): CloudFacts {
  return {
    folderId: Token.isUnresolved(folderId) ? undefined : folderId,
    namedTypes: [ComputeInstance, ComputeDisk, VpcNetwork, VpcSecurityGroup].map((one) => one.tfResourceType),
    namePattern: ({ id, hosts, master, destroys }) => {
      if (id.endsWith('-network')) return `${cluster}(-masters|-workers)?`;
      if (id.endsWith('-workers')) return `${cluster}-worker-[0-9]+`;
      return `${cluster}-${master === undefined ? destroys : hosts[0]}(-etcd)?`;
    },
    ruleType: VpcSecurityGroupRule.tfResourceType,
    apiBalancer:
      publicApi === true ? `${LbNetworkLoadBalancer.tfResourceType}.${toStateId(`${cluster}-api`)}` : undefined,
    startCommand: 'yc compute instance start --id',
    formerZones: formatZones(UNNAMED_ZONES),
    hasGateways: (masters.publicAddresses ?? false) !== false,
  };
}
