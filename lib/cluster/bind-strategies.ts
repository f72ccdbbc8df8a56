import { KvorumError, raise } from '../core/errors/error';
import type { ErrorCollector } from '../core/errors/error-collector';
import { quotaOf, setEtcdQuota } from '../etcd/quota';
import { checkDistributionPlan, checkEndpointPlan, checkHostPlan, checkMachinePlan } from '../roles/check-plans';
import type { ClusterDescription } from '../roles/cluster-description';
import { ROLES } from '../roles/codes';
import type { ConfiguredHost, DistributionPlan, EndpointPlan, HostPlan } from '../roles/plans';
import type { ClusterChoice } from '../roles/roles';
import { withServicesOfParts } from '../roles/service-parts';
import type { RunbookFile } from '../runbooks/file';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import type { ClusterStep } from '../topology/cluster-step';
import type { Host } from '../topology/host';
import { checkChoice } from './choice-checks';
import { makeMachineConfigs } from './machine-configs';
import type { OwnedContext } from './owned-context';
import { validateDistribution } from './remaining-errors';
import { orderSteps } from './steps';

/** Everything that the strategies of a cluster have planned and created. */
export interface BoundCluster {
  readonly hosts: HostPlan;
  readonly endpoint: EndpointPlan | undefined;
  readonly distribution: DistributionPlan;
  readonly machines: readonly ConfiguredHost[];
  readonly steps: readonly ClusterStep[];
  /** Gets the distribution's runbooks for the deployed cluster. */
  readonly runbooks: () => readonly RunbookFile[];
  /** Gets the distribution's runbooks for a change. */
  readonly changePlans: () => readonly (Plan | Refusal)[];
  /** Gets what the strategies record in the lock. */
  readonly describe: () => readonly ClusterDescription[];
}

/**
 * Binds the strategies of a cluster, one at a time.
 *
 * @param firstMaster The name of the first master, if the program specifies it.
 * @param errors Earlier errors. They are thrown together with the errors of the strategies.
 */
export function bindStrategies(
  context: OwnedContext,
  choice: ClusterChoice,
  firstMaster: string | undefined,
  errors: ErrorCollector,
): BoundCluster {
  errors.demand(() => checkChoice(context.chart, choice));
  const { infrastructure, audit, etcd, scheduler, turnedOff } = choice;
  const reached = errors.attempt(() => {
    const planned = infrastructure === undefined ? { hosts: [] } : infrastructure.bindHosts(context);
    const hosts = checkHostPlan(context, planned, choice.distribution);
    context.firstMaster = firstMasterOf(context, hosts.hosts, firstMaster);
    context.caFile = choice.distribution.caFile;
    const endpoint =
      choice.endpoint &&
      checkEndpointPlan(context, choice.endpoint.bindEndpoint(context, hosts, infrastructure), hosts);
    return { hosts, endpoint: endpoint && withServicesOfParts(endpoint) };
  });
  if (reached === undefined) {
    validateDistribution(context, choice, errors);
    errors.throwAll();
  }
  const { hosts, endpoint } = reached!;
  const input = { audit, etcd, scheduler, turnedOff, hosts, endpoint, infrastructure };
  const distribution = errors.attempt(() =>
    checkDistributionPlan(context, choice.distribution.bindDistribution(context, input)),
  )!;
  errors.throwAll();
  const quota = distribution.etcdQuota ?? quotaOf(etcd?.external);
  if (quota !== undefined) setEtcdQuota(context.chart, () => quota);
  const machines = makeMachineConfigs(context, hosts, endpoint, distribution);
  const { steps: toMachines, lastSteps } =
    infrastructure === undefined
      ? {}
      : checkMachinePlan(context, infrastructure.bindMachines(context, { hosts, endpoint, distribution, machines }));
  const inOrder = [hosts.steps, toMachines, endpoint?.steps, distribution.steps, lastSteps];
  const { distribution: platform } = choice;
  return {
    hosts,
    endpoint,
    distribution,
    machines,
    steps: orderSteps(context, hosts, inOrder),
    runbooks: () => platform.operations?.(context, input) ?? [],
    changePlans: () => platform.changePlans?.(context, input) ?? [],
    describe: () =>
      [
        {
          route: {
            ...(endpoint && { endpoint: `${endpoint.host}:${endpoint.port}` }),
            ...(etcd?.external && { etcd: etcd.external.endpoints }),
            ...(etcd?.external?.members && { etcdMembers: etcd.external.members }),
            ...(context.arbiter && { arbiter: true }),
          },
        },
        infrastructure?.describe?.(context),
        choice.endpoint?.describe?.(context),
        platform.describe?.(context, input),
      ].filter((described) => described !== undefined),
  };
}

function firstMasterOf(context: OwnedContext, hosts: readonly Host[], name: string | undefined): Host | undefined {
  const masters = hosts.filter(({ role }) => role === 'master');
  if (name === undefined) return masters[0];
  const found = masters.find((host) => host.name === name);
  if (found !== undefined) return found;
  const names = masters.map((host) => host.name).join(', ');
  return raise(
    new KvorumError(ROLES.noSuchMaster, context.chart, {
      message: `the infrastructure has no master named ${name}`,
      property: 'firstMaster',
      given: name,
      allowed: names === '' ? 'nothing: the infrastructure lists no hosts' : names,
    }),
  );
}
