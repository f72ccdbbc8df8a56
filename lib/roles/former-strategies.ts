import { isPlain } from '../core/schema/type-guards';
import { Ipv4 } from '../core/values/ip';
import { HostAddress } from '../topology/host-address';
import type { ClusterOption } from './cluster-options';
import type { HostOfText } from './former-roles';
import type { HostPlan, MachineInput } from './plans';
import type { DistributionInput, IDistribution } from './roles';

// Strategies that were written against the roles of former-roles.ts give and take texts where there are addresses today, and
// machine configs where there are parts. What passes between them and the cluster is turned into the form of the other side.

/** Every option that a cluster had when distributions did not say which ones they serve. */
const FORMER_OPTIONS: readonly ClusterOption[] = ['audit', 'endpoint', 'etcd.backup', 'scheduler'];

const isFormer = ({ serves }: Partial<IDistribution>): boolean => serves === undefined;

/** The options that a distribution runs. */
export function servedBy(distribution: IDistribution): readonly ClusterOption[] {
  return isFormer(distribution) ? FORMER_OPTIONS : distribution.serves;
}

/**
 * What an infrastructure has named, with an address in place of each text. What has neither form is left for the check.
 */
export function withHostAddresses(plan: unknown): unknown {
  if (!isPlain(plan) || !Array.isArray(plan.hosts)) return plan;
  const hosts = plan.hosts.map((host: unknown) => {
    if (!isPlain(host) || !(host.address === undefined || Ipv4.isValid(host.address))) return host;
    return { ...host, address: host.address === undefined ? HostAddress.NONE : HostAddress.fixed(host.address) };
  });
  return hosts.every((host, i) => host === (plan.hosts as readonly unknown[])[i]) ? plan : { ...plan, hosts };
}

/** What an endpoint has given, with texts where it took the address of a host for one. */
export function withTexts(plan: unknown): unknown {
  if (!isPlain(plan)) return plan;
  const { host, certSans } = plan;
  const names: readonly unknown[] = Array.isArray(certSans) ? certSans : [];
  if (![host, ...names].some((name) => HostAddress.isHostAddress(name))) return plan;
  return { ...plan, host: textOf(host), certSans: names.map(textOf).filter((name) => name !== undefined) };
}

function textOf(name: unknown): unknown {
  return HostAddress.isHostAddress(name) ? name.value : name;
}

/** The input of a distribution in the form that it was written for. */
export function inputOf(distribution: IDistribution, input: DistributionInput): DistributionInput {
  if (!isFormer(distribution)) return input;
  const hosts = input.hosts.hosts.map((host): HostOfText => {
    const { value } = host.address;
    return { ...host, ...(value === undefined ? { address: undefined } : { address: value }) };
  });
  const endpoint = input.endpoint && withMachineConfigs(input.endpoint);
  return { ...input, hosts: { ...input.hosts, hosts } as unknown as HostPlan, endpoint };
}

/**
 * The input for the machines of an infrastructure in the form that it was written for.
 *
 * @param named The hosts as the infrastructure itself has named them.
 */
export function machineInputOf(named: unknown, input: MachineInput): MachineInput {
  const { endpoint, distribution } = input;
  const former = { endpoint: endpoint && withMachineConfigs(endpoint), distribution: withMachineConfigs(distribution) };
  return { ...input, ...former, hosts: named as HostPlan };
}

function withMachineConfigs<T extends object>(plan: T): T {
  return 'machineConfigs' in plan ? plan : { machineConfigs: [], ...plan };
}
