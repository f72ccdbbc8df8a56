import { Construct } from 'constructs';

import type { FindingDetails } from '../core/errors/error';
import { KvorumError } from '../core/errors/error';
import { ErrorCollector } from '../core/errors/error-collector';
import type { FindingType } from '../core/errors/finding-type';
import type { IMachinePart } from '../machine/config/machine';
import type { MachineConfig, MachineConfigProps } from '../machine/config/machine-config';
import type { HostsEntries } from '../machine/parts/hosts-entries';
import { ROLES } from '../roles/codes';
import type { ConfiguredHost, DistributionPlan, EndpointPlan, HostParts, HostPlan, PlannedHost } from '../roles/plans';
import { TOPOLOGY } from '../topology/codes';
import type { OwnedContext } from './owned-context';

/** The parts of one host, by the strategy that provides them. */
interface PartsOfHost {
  readonly host: PlannedHost;
  readonly infrastructure: readonly IMachinePart[];
  readonly endpoint: readonly IMachinePart[];
  /** Undefined if the distribution needs no machine config for the host. */
  readonly distribution: readonly IMachinePart[] | undefined;
}

/**
 * Creates a machine config for each host that the distribution needs one for, from the parts of the infrastructure, the
 * endpoint and the distribution, in this order.
 *
 * @throws KV2206 for parts that no machine config uses, KV2207 for a host with an unknown operating system, KV2008 for
 * parts of unknown hosts, KV56xx for conflicting parts. All hosts are reported in one error.
 */
export function makeMachineConfigs(
  context: OwnedContext,
  { hosts }: HostPlan,
  endpoint: EndpointPlan | undefined,
  distribution: DistributionPlan,
): readonly ConfiguredHost[] {
  const errors = new ErrorCollector();
  const report = (type: FindingType, details: FindingDetails): void => {
    errors.add(new KvorumError(type, context.chart, details));
  };
  const known = new Set(hosts.map(({ name }) => name));
  const given = [
    ['endpoint.bindEndpoint.parts', endpoint?.parts ?? []],
    ['distribution.bindDistribution.machines', distribution.machines ?? []],
  ] as const;
  for (const [property, list] of given) {
    for (const { host } of list.filter((parts) => !known.has(parts.host))) {
      report(TOPOLOGY.badPlan, { message: `the cluster has no host ${host}`, property, given: host });
    }
  }
  const wanted = hosts.map((host) => partsOf(host, endpoint, distribution));
  for (const parts of wanted) reportUnusable(parts, report);
  errors.throwAll();
  const name = addEndpointName(endpoint, wanted);
  const made = wanted.flatMap((parts) => configuredHost(context, parts, name, errors));
  errors.throwAll();
  return made;
}

function partsOf(host: PlannedHost, endpoint: EndpointPlan | undefined, distribution: DistributionPlan): PartsOfHost {
  const ofHost = (list: readonly HostParts[]): readonly IMachinePart[] | undefined => {
    const found = list.filter((parts) => parts.host === host.name);
    return found.length === 0 ? undefined : found.flatMap(({ parts }) => parts);
  };
  return {
    host,
    infrastructure: host.machine?.parts ?? [],
    endpoint: ofHost(endpoint?.parts ?? []) ?? [],
    distribution: ofHost(distribution.machines ?? []),
  };
}

function reportUnusable(parts: PartsOfHost, report: (type: FindingType, details: FindingDetails) => void): void {
  const { host, distribution } = parts;
  if (distribution === undefined) {
    for (const by of ['infrastructure', 'endpoint'] as const) {
      if (parts[by].length === 0) continue;
      const message = `the ${by} has parts for the host ${host.name}, but the distribution writes no config for it`;
      report(ROLES.partsWithoutMachine, { message, property: by, given: parts[by].map(({ name }) => name).join(', ') });
    }
  } else if (host.machine?.os === undefined) {
    const message = `the operating system of the host ${host.name} is unknown`;
    report(ROLES.noMachineOs, { message, property: 'infrastructure', given: host.name });
  }
}

function configuredHost(
  context: OwnedContext,
  { host, infrastructure, endpoint, distribution }: PartsOfHost,
  name: readonly IMachinePart[],
  errors: ErrorCollector,
): readonly ConfiguredHost[] {
  if (distribution === undefined || host.machine?.os === undefined) return [];
  const { os, platform, pointer } = host.machine;
  const props: MachineConfigProps = {
    os,
    host: host.name,
    folder: `${context.folder}/hosts/${host.name}`,
    ...(platform === undefined ? {} : { platform }),
    ...(pointer === undefined ? {} : { pointer }),
  };
  const config = errors.attempt(() => new (machineRoom().MachineConfig)(scopeOf(context), host.name, props));
  if (config === undefined) return [];
  config._loginUser = context.login?.hosts?.[host.name]?.user ?? context.login?.user;
  for (const part of [...infrastructure, ...endpoint, ...name, ...distribution]) errors.attempt(() => config.add(part));
  return [{ host, config }];
}

function scopeOf({ chart }: OwnedContext): Construct {
  return chart.node.tryFindChild('machines') ?? new Construct(chart, 'machines');
}

/** Adds the endpoint's name to the hosts file of every machine, if the endpoint has an address. */
function addEndpointName(endpoint: EndpointPlan | undefined, hosts: readonly PartsOfHost[]): readonly IMachinePart[] {
  if (endpoint?.address === undefined || hosts.every(({ distribution }) => distribution === undefined)) return [];
  const entries = [{ address: endpoint.address, names: [endpoint.host] }];
  return [new (machineRoom().HostsEntries)({ name: 'api-endpoint', entries })];
}

interface MachineRoom {
  readonly HostsEntries: typeof HostsEntries;
  readonly MachineConfig: typeof MachineConfig;
}

/** Loaded on demand, because a distribution that prepares its own hosts does not need the `machine` module. */
function machineRoom(): MachineRoom {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded at the first machine
  return require('../machine') as MachineRoom;
}
