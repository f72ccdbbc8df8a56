import { isIpAddress } from '../../core/values/host';
import type { ExistingKeepalivedProps, ExistingVrrpInstance, ExistingVrrpScript } from './keepalived-props';

/** A `vrrp_instance` with the defaults of keepalived and the settings of `global_defs` filled in. */
export interface VrrpRouter {
  readonly id: number;
  readonly priority: number;
  /** The VRRP version. */
  readonly version: number;
  /** Seconds between VRRP advertisements. */
  readonly interval: number;
  /** The type of authentication and the part of the password that counts. Undefined if none is sent. */
  readonly password: string | undefined;
  /** Whether it follows the RFC strictly. */
  readonly isStrict: boolean;
  /** Its valid virtual addresses, without their prefixes. */
  readonly addresses: readonly string[];
  /** The address of its host. Undefined if the file does not name it. */
  readonly source: string | undefined;
  /** The unicast peers as they are written; empty for multicast. */
  readonly peers: readonly string[];
  /** The priority that it loses when all its scripts fail; infinite if it gives up the address, or tracks no scripts. */
  readonly loss: number;
}

const USUAL_PRIORITY = 100;

/** The settings of an instance that are in force. */
export function routerOf(props: ExistingKeepalivedProps, vrrp: ExistingVrrpInstance): VrrpRouter {
  const { authentication, extra } = vrrp;
  const addresses = vrrp.virtual_ipaddress.map(firstWord).filter(isIpAddress);
  const written = valueOf(extra, 'version') ?? valueOf(props.global_defs, 'vrrp_version') ?? 2;
  const version = addresses.some((address) => address.includes(':')) ? 3 : Number(written);
  const strict = valueOf(extra, 'strict_mode') ?? valueOf(props.global_defs, 'vrrp_strict');
  const isStrict = strict !== undefined && !['off', 'false', 'no'].includes(strict);
  const hasPassword = authentication !== undefined && version === 2 && !isStrict;
  return {
    id: vrrp.virtual_router_id,
    priority: vrrp.priority ?? USUAL_PRIORITY,
    version,
    interval: vrrp.advert_int ?? 1,
    password: hasPassword
      ? `${authentication.auth_type} ${authentication.auth_pass.toString().replaceAll('"', '').slice(0, 8)}`
      : undefined,
    isStrict,
    addresses,
    source: valueOf(extra, 'mcast_src_ip') ?? vrrp.unicast_src_ip,
    peers: (vrrp.unicast_peer ?? []).map(firstWord),
    loss: lossOnFailure(props, vrrp),
  };
}

/** The word after a keyword in the last line that has it; empty if it stands alone. */
export function valueOf(lines: readonly string[] | undefined, keyword: string): string | undefined {
  const line = lines?.findLast((one) => firstWord(one) === keyword);
  return line === undefined ? undefined : (line.split(' ')[1] ?? '');
}

function lossOnFailure(props: ExistingKeepalivedProps, { track_script: tracked = [] }: ExistingVrrpInstance): number {
  const weights = tracked.map((line) => {
    const script = scriptOf(props, line);
    return Number(/ weight (-?\d+)/.exec(line)?.[1] ?? valueOf(script?.extra, 'weight') ?? script?.weight ?? 0);
  });
  return weights.length === 0 || weights.includes(0)
    ? Infinity
    : weights.reduce((sum, weight) => sum + Math.abs(weight), 0);
}

/** The script that a line of `track_script` names. */
export function scriptOf(
  { vrrp_script: scripts = [] }: ExistingKeepalivedProps,
  line: string,
): ExistingVrrpScript | undefined {
  return scripts.find(({ name }) => name === firstWord(line));
}

/** A name, or an address without its prefix. */
export function firstWord(line: string): string {
  return line.split(/[ /]/, 1)[0]!.replaceAll('"', '');
}
