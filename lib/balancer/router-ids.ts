import type { Construct, IConstruct } from 'constructs';

import { isAttached } from '../core/construct-path';
import type { Finding } from '../core/errors/finding';
import { Findings } from '../core/errors/findings';
import { onceFor } from '../core/once-for';
import { Cidr } from '../core/values/ip';
import { KEEPALIVED } from './codes';

/** A virtual router ID, and the subnet that receives its VRRP advertisements. */
interface Claim {
  readonly scope: Construct;
  readonly id: number;
  readonly address: string;
  /** The subnet. If it is unknown, the /24 of the address is assumed. */
  readonly subnet: Cidr | undefined;
}

const claims = onceFor((root: IConstruct) => {
  const list: Claim[] = [];
  Findings.of(root).addCheck(() => sharedIds(list.filter((one) => isAttached(one.scope))));
  return list;
});

/**
 * Records that a virtual address uses a router ID in a subnet. Two addresses in one program with the same ID and subnet
 * are rejected at synth.
 *
 * @param scope The construct that the address belongs to.
 */
export function claimRouterId(scope: Construct, id: number, address: string, subnet: string | undefined): void {
  claims(scope.node.root).push({ scope, id, address, subnet: Cidr.lenient(subnet ?? `${address}/24`) });
}

function sharedIds(list: readonly Claim[]): readonly Finding[] {
  const byId = new Map<number, Claim[]>();
  return list.flatMap((claim) => {
    const others = byId.get(claim.id) ?? [];
    byId.set(claim.id, [...others, claim]);
    const other = others.find((one) => one.subnet !== undefined && claim.subnet?.overlaps(one.subnet) === true);
    if (other === undefined) return [];
    const message = `${claim.address} and ${other.address} of ${other.scope.node.path} have the virtual router id ${claim.id}`;
    return [{ type: KEEPALIVED.sharedId, scope: claim.scope, details: { message, given: String(claim.id) } }];
  });
}
