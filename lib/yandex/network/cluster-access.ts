import type { TerraformStack } from 'cdktf';
import { TerraformOutput } from 'cdktf';

import type { DistributionPlan } from '../../roles/plans';
import type { CloudLabels } from '../cloud-labels';
import type { MachinePlace, PlannedMachine } from '../planned-machines';
import type { YandexCloudProps } from '../yandex-cloud-props';
import { ApiLoadBalancer } from './api-load-balancer';
import { SecurityGroups } from './security-groups';
import { SecurityRuleTarget } from './security-rule';
import { balanceWorkers } from './workers-balancer';

/** How clients reach a cluster. */
export interface ClusterAccess {
  readonly groups: SecurityGroups;
  /** A token for the address of the API's load balancer, if there is one. */
  readonly apiAddress: string | undefined;
  /** The same for the workers' load balancer. */
  readonly workersAddress: string | undefined;
}

const API_PORT = 6443;

/** Adds the security groups and the load balancers of a cluster. */
export function addAccess(
  stack: TerraformStack,
  props: YandexCloudProps,
  {
    cluster,
    networkId,
    labels,
  }: { readonly cluster: string; readonly networkId: string; readonly labels: CloudLabels },
  machines: readonly PlannedMachine[],
): ClusterAccess {
  const { apiClients, sshClients, podNetworkPorts, publicApi = false, publicApiAddress: publicAddress } = props;
  const groups = new SecurityGroups(stack, 'security-groups', {
    cluster,
    networkId,
    apiClients,
    sshClients,
    podNetworkPorts,
    labels: labels.all,
    ...(publicApi ? { balancedPort: API_PORT } : {}),
  });
  const api = publicApi
    ? new ApiLoadBalancer(stack, 'api', {
        cluster,
        masters: targetsOf(machines, 'master'),
        publicAddress,
        labels: labels.plain,
      })
    : undefined;
  if (api !== undefined && props.os.setup === 'installer') addOutput(stack, 'api_address', api.address);
  const balancer = props.workers?.balancer;
  const workersAddress =
    balancer &&
    balanceWorkers(stack, { cluster, labels: labels.plain }, balancer, targetsOf(machines, 'worker'), groups.workers);
  // Only on request: with a new output, the plan of a stack that is already applied would not be empty.
  if (balancer?.addressOutput === true) addOutput(stack, 'workers_address', workersAddress!);
  for (const role of ['masters', 'workers'] as const) {
    for (const rule of props[role]?.allow ?? []) groups[role].allow(rule);
  }
  return { groups, apiAddress: api?.address, workersAddress };
}

/** Lets the workers scrape the masters. Pods leave their node with its address, and all other directions are open anyway. */
export function allowMetrics({ masters, workers }: SecurityGroups, { _metricsPorts = {} }: DistributionPlan): void {
  const from = SecurityRuleTarget.group(workers.id);
  for (const [component, ports] of Object.entries(_metricsPorts)) {
    masters.allow({ name: `workers-metrics-${component}`, from, protocol: 'TCP', ports });
  }
}

function addOutput(stack: TerraformStack, name: string, value: string): void {
  new TerraformOutput(stack, name, { value }).overrideLogicalId(name);
}

/** A balancer's targets. A machine that moves is listed with both its old and its new address. */
export function targetsOf(machines: readonly PlannedMachine[], role: 'master' | 'worker'): readonly MachinePlace[] {
  return machines
    .filter(({ host }) => host.role === role)
    .flatMap(({ subnet, address, formerly }) => [
      { subnet, address },
      ...(formerly?.subnet === undefined ? [] : [{ subnet: formerly.subnet, address: formerly.address }]),
    ]);
}
