import { isPlain } from '../core/schema/type-guards';
import { Ipv4 } from '../core/values/ip';
import { HostAddress } from '../topology/host-address';
import type { ClusterOption } from './cluster-options';
import type { HostOfText } from './former-roles';
import type { HostPlan, MachineInput } from './plans';
import type { DistributionInput, IDistribution, IInfrastructure } from './roles';

// Adapters for strategies that implement the roles in former-roles.ts. Those use strings instead of `HostAddress`, and
// machine configs instead of parts, so values are converted in both directions.

/** The options assumed for a distribution that does not declare which ones it supports. */
const FORMER_OPTIONS: readonly ClusterOption[] = ['audit', 'endpoint', 'etcd.backup', 'scheduler'];

const isFormer = ({ serves }: Partial<IDistribution>): boolean => serves === undefined;

export function supportedOptions(distribution: IDistribution): readonly ClusterOption[] {
  return isFormer(distribution) ? FORMER_OPTIONS : distribution.serves;
}

/**
 * Whether an infrastructure creates the machines. One that does not declare it may be a wrapper of `ExistingHosts` that
 * passes on only the name.
 */
export function createsMachines(infrastructure: IInfrastructure | undefined): boolean {
  return infrastructure !== undefined && (infrastructure.createsMachines ?? infrastructure.name !== 'existing hosts');
}

/** Converts the string addresses in an infrastructure's plan to `HostAddress`. Invalid values are left for validation. */
export function withHostAddresses(plan: unknown): unknown {
  if (!isPlain(plan) || !Array.isArray(plan.hosts)) return plan;
  const hosts = plan.hosts.map((host: unknown) => {
    if (!isPlain(host) || !(host.address === undefined || Ipv4.isValid(host.address))) return host;
    return { ...host, address: host.address === undefined ? HostAddress.NONE : HostAddress.fixed(host.address) };
  });
  return hosts.every((host, i) => host === (plan.hosts as readonly unknown[])[i]) ? plan : { ...plan, hosts };
}

/** Converts a `HostAddress` in an endpoint's plan to a string, if the endpoint used one as a string. */
export function withTexts(plan: unknown): unknown {
  if (!isPlain(plan)) return plan;
  const { host, certSans } = plan;
  const names: readonly unknown[] = Array.isArray(certSans) ? certSans : [];
  if (![host, ...names].some((name) => HostAddress.isHostAddress(name))) return plan;
  return {
    ...plan,
    host: unwrapAddress(host),
    certSans: names.map(unwrapAddress).filter((name) => name !== undefined),
  };
}

function unwrapAddress(name: unknown): unknown {
  return HostAddress.isHostAddress(name) ? name.value : name;
}

/** Converts a distribution's input to the form that the distribution expects. */
export function convertInput(distribution: IDistribution, input: DistributionInput): DistributionInput {
  if (!isFormer(distribution)) return input;
  const hosts = input.hosts.hosts.map((host): HostOfText => {
    const { value } = host.address;
    return { ...host, ...(value === undefined ? { address: undefined } : { address: value }) };
  });
  const endpoint = input.endpoint && withMachineConfigs(input.endpoint);
  return { ...input, hosts: { ...input.hosts, hosts } as unknown as HostPlan, endpoint };
}

/**
 * Converts an infrastructure's machine input to the form that the infrastructure expects.
 *
 * @param named The hosts as the infrastructure itself returned them.
 */
export function convertMachineInput(named: unknown, input: MachineInput): MachineInput {
  const { endpoint, distribution } = input;
  const former = { endpoint: endpoint && withMachineConfigs(endpoint), distribution: withMachineConfigs(distribution) };
  return { ...input, ...former, hosts: named as HostPlan };
}

function withMachineConfigs<T extends object>(plan: T): T {
  return 'machineConfigs' in plan ? plan : { machineConfigs: [], ...plan };
}
