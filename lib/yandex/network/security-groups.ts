import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { orRollback } from '../../core/errors/rollback';
import { checkProps } from '../../core/schema/props';
import { integer, list, object, optional, required, text } from '../../core/schema/schema';
import { NETWORK_FORM } from '../../core/values/ip';
import { LABELS } from '../bindings/terms';
import { ClusterSecurityGroup } from './cluster-security-group';
import { SecurityRuleTarget } from './security-rule';

/** Props of `SecurityGroups`. */
export interface SecurityGroupsProps {
  /** Name of the cluster. The groups are called `NAME-masters` and `NAME-workers`. */
  readonly cluster: string;
  /** ID of the network. */
  readonly networkId: string;
  /** Networks from which clients outside the cluster reach the API, for example `10.0.0.0/8`. */
  readonly apiClients: readonly string[];
  /**
   * Networks from which the machines can be reached with SSH.
   *
   * @default - none
   */
  readonly sshClients?: readonly string[];
  /**
   * The port on the masters to which a load balancer forwards connections, and which it checks.
   *
   * @default - no load balancer
   */
  readonly balancedPort?: number;
  /**
   * UDP ports with which the Pod network forwards packets between machines: 8472 for Cilium and Flannel, 4789 for
   * Calico, 6081 for OVN.
   *
   * @default - 8472
   */
  readonly podNetworkPorts?: readonly number[];
  /**
   * Labels of the groups and their rules.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

const API_PORT = 6443;
const KUBELET_PORT = 10250;
/** The port of sshd. */
export const SSH_PORT = 22;

const PORT = integer({ min: 1, max: 65535 });
const NETWORKS = list(text(NETWORK_FORM));

const PROPS = object<SecurityGroupsProps>({
  cluster: required(
    text({ pattern: /^[a-z][-a-z0-9]{0,38}[a-z0-9]$/, form: '2 to 40 lower-case letters, digits and hyphens' }),
  ),
  networkId: required(text({ minLength: 1 })),
  apiClients: required(NETWORKS),
  sshClients: optional(NETWORKS),
  balancedPort: optional(PORT),
  podNetworkPorts: optional(list(PORT, { minItems: 1, unique: true })),
  labels: optional(LABELS),
});

/**
 * Who may reach the machines of a cluster: a group for masters and one for workers, each with its rules.
 *
 * | to | from | |
 * |---|---|---|
 * | masters | masters | everything: etcd, the API, the kubelet, Pods |
 * | masters | workers | the API, the kubelet, the network of the Pods, ICMP |
 * | masters | `apiClients` | the API |
 * | workers | masters, workers | everything |
 * | both | `sshClients` | SSH |
 *
 * Other rules are added by `masters.allow` and `workers.allow`.
 */
export class SecurityGroups extends Construct {
  /** The group of the masters. */
  public readonly masters: ClusterSecurityGroup;
  /** The group of the workers. */
  public readonly workers: ClusterSecurityGroup;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, props: SecurityGroupsProps) {
    const given = checkProps(pathOf(scope, id), PROPS, props);
    super(scope, id);
    const { cluster, networkId, labels } = given;
    [this.masters, this.workers] = orRollback(this, () => {
      const masters = new ClusterSecurityGroup(this, 'masters', { name: `${cluster}-masters`, networkId, labels });
      const workers = new ClusterSecurityGroup(this, 'workers', { name: `${cluster}-workers`, networkId, labels });
      allowAll(masters, workers, given);
      return [masters, workers];
    });
  }
}

function allowAll(masters: ClusterSecurityGroup, workers: ClusterSecurityGroup, props: SecurityGroupsProps): void {
  const { apiClients, sshClients = [], balancedPort, podNetworkPorts = [8472] } = props;
  const fromWorkers = SecurityRuleTarget.group(workers.id);
  for (const group of [masters, workers]) {
    group.allow({ name: 'same-group', from: SecurityRuleTarget.sameGroup(), protocol: 'ANY' });
    if (sshClients.length === 0) continue;
    group.allow({ name: 'ssh', from: SecurityRuleTarget.networks(...sshClients), protocol: 'TCP', ports: SSH_PORT });
  }
  workers.allow({ name: 'masters', from: SecurityRuleTarget.group(masters.id), protocol: 'ANY' });
  masters.allow({ name: 'workers-api', from: fromWorkers, protocol: 'TCP', ports: API_PORT });
  masters.allow({ name: 'workers-kubelet', from: fromWorkers, protocol: 'TCP', ports: KUBELET_PORT });
  masters.allow({ name: 'workers-icmp', from: fromWorkers, protocol: 'ICMP' });
  for (const port of podNetworkPorts) {
    masters.allow({ name: `workers-pods-${port}`, from: fromWorkers, protocol: 'UDP', ports: port });
  }
  // The balancer preserves source addresses, so its port is opened to the same clients.
  for (const port of new Set([API_PORT, balancedPort ?? API_PORT])) {
    if (apiClients.length === 0) break;
    const from = SecurityRuleTarget.networks(...apiClients);
    masters.allow({ name: port === API_PORT ? 'api' : 'balanced-api', from, protocol: 'TCP', ports: port });
  }
  if (balancedPort === undefined) return;
  const from = SecurityRuleTarget.healthChecks();
  masters.allow({ name: 'health-checks', from, protocol: 'TCP', ports: balancedPort });
}
