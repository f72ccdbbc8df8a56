import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem } from '../../../core/errors/diagnostic';
import { stringAt } from '../../../core/schema/fields-at';
import { hasPlaceholder } from '../../../core/secrets/secret-value';
import { hasPlainSecret } from '../../../core/secrets/secrets-in-object';
import type { ManifestObject } from '../../../yaml/kubernetes/objects';
import { CLUSTER } from '../../facts/codes/cluster';
import { HOST } from '../../facts/codes/hosts';

/** The property under which a caller reports each kind of problem. */
export type NetworkProperties = Readonly<Record<'secret' | 'subnet', string>>;

// Where each Pod network sets its own subnet, in the JSON of an object.
const SUBNET_SETTINGS: Readonly<Record<string, RegExp>> = {
  "flannel's Network": /\\"Network\\"\s*:\s*\\"([\d./]+)/,
  "Calico's CALICO_IPV4POOL_CIDR": /"name":"CALICO_IPV4POOL_CIDR","value":"([\d./]+)/,
  "Cilium's cluster-pool-ipv4-cidr": /"cluster-pool-ipv4-cidr":"([\d./]+)/,
};

/** Reports the objects of a Pod network that have secret data or a `SecretValue`, or another subnet than the cluster's. */
export function validateNetworkObjects(
  objects: readonly ManifestObject[],
  podSubnet: string,
  at: NetworkProperties,
): readonly Diagnostic[] {
  return objects.flatMap((object) => {
    const json = JSON.stringify(object);
    const name = `${String(object.kind)} ${stringAt(object, 'metadata', 'name') ?? ''}`;
    if ((object.kind === 'Secret' && hasPlainSecret(object)) || hasPlaceholder(json)) {
      return [problem(HOST.secretInNetwork, at.secret, `${name} contains a secret`, { given: name })];
    }
    return Object.entries(SUBNET_SETTINGS).flatMap(([setting, pattern]) => {
      const [, subnet = podSubnet] = pattern.exec(json) ?? [];
      const more = { given: podSubnet, allowed: `${subnet}, as in ${name}` };
      return subnet === podSubnet ? [] : [problem(CLUSTER.otherPodSubnet, at.subnet, `${setting} is ${subnet}`, more)];
    });
  });
}
