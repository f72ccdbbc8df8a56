import type { IMachinePart } from '../machine/config/machine';
import type { EndpointPlan, EndpointService, VirtualIpPlan } from './plans';

/** What a part knows about the service that it installs. */
export interface PartDescription {
  readonly service: Omit<EndpointService, 'host'>;
  /** The address that it can take. */
  readonly virtualIp?: Pick<VirtualIpPlan, 'address' | 'interface'>;
  /** Where it accepts clients. Without an address, it listens on all. */
  readonly listeners?: readonly { readonly address?: string; readonly port: number }[];
}

interface DescribedPart extends PartDescription {
  readonly host: string;
}

/**
 * Completes the plan of an endpoint with the services and the virtual IP of parts that describe themselves. What the plan
 * states itself takes precedence.
 */
export function withServicesOfParts(plan: EndpointPlan): EndpointPlan {
  const described = (plan.parts ?? []).flatMap(({ host, parts }) => parts.flatMap((part) => describe(host, part)));
  if (described.length === 0) return plan;
  const { services: stated = [], virtualIp = findVirtualIp(described, plan.port) } = plan;
  const keyOf = ({ host, unit }: EndpointService): string => `${host} ${unit}`;
  const known = new Set(stated.map(keyOf));
  const ofParts = described.map(({ host, service }) => ({ ...service, host })).filter((one) => !known.has(keyOf(one)));
  return { ...plan, services: [...ofParts, ...stated], ...(virtualIp !== undefined && { virtualIp }) };
}

function describe(host: string, part: IMachinePart | undefined): readonly DescribedPart[] {
  // Values that are not parts are reported when the machine configs are built.
  const { _description: description } = (part ?? {}) as { readonly _description?: PartDescription };
  return description === undefined ? [] : [{ ...description, host }];
}

function findVirtualIp(parts: readonly DescribedPart[], endpointPort: number): VirtualIpPlan | undefined {
  const first = parts.find(({ virtualIp }) => virtualIp !== undefined);
  if (first?.virtualIp === undefined) return undefined;
  const { address, interface: name } = first.virtualIp;
  const holders = parts.filter(({ virtualIp }) => virtualIp?.address === address);
  const ports = parts
    .filter(({ host }) => host === first.host)
    .flatMap(({ listeners = [] }) => listeners)
    .filter((listener) => (listener.address ?? address) === address)
    .map(({ port }) => port);
  const isSameOnAll = name !== undefined && holders.every(({ virtualIp }) => virtualIp?.interface === name);
  return {
    address,
    port: ports.includes(endpointPort) ? endpointPort : (ports[0] ?? endpointPort),
    hosts: holders.map(({ host }) => host),
    ...(isSameOnAll && { interface: name }),
  };
}
