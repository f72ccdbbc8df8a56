import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { hasMark } from '../../core/mark';
import type { FieldsOf } from '../../core/schema/schema';
import { decimal, integer, list, object, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import { INTERFACE_PATTERN } from '../../machine/entries/patterns';
import { LINE_PATTERN } from '../../systemd/directives';
import { KEEPALIVED } from '../codes';
import { checkedOnce } from '../own-props';
import { NAME_PATTERN } from '../patterns';
import { FOUND_ON_HOST, INCLUDE_INTERFACE } from './found-interface';

/** Props that every VRRP instance on a host has. */
export interface VrrpInstanceBase {
  /** Name of the instance in the log. */
  readonly name: string;
  /** The interface for the address, for example eth0. */
  readonly interface: string;
  /** The virtual router ID, 1 to 255, the same on all its hosts and unique in the subnet. Avoid 51, which every tutorial uses. */
  readonly virtualRouterId: number;
  /**
   * The priority, 1 to 254, different on each host. The healthy host with the highest priority takes the address first.
   */
  readonly priority: number;
  /** The host's own address, from which it sends VRRP advertisements. */
  readonly unicastSource: string;
  /** The addresses of all other hosts. */
  readonly unicastPeers: readonly string[];
  /** The virtual addresses. */
  readonly virtualAddresses: readonly string[];
  /**
   * The interval of VRRP advertisements in seconds, in steps of 0.01. A host loses the address if it is silent for
   * three intervals.
   *
   * @default 0.3
   */
  readonly advertInterval?: number;
  /**
   * More lines, one string each.
   *
   * @default - none
   */
  readonly extra?: readonly string[];
}

/** Props of an instance that keeps the address until it fails. */
export interface StayingInstanceProps extends VrrpInstanceBase {
  /** Names of scripts. If one of them fails, the address moves to another host at once. */
  readonly track: readonly string[];
}

/** A script that changes the priority of the instance. */
export interface WeightedScript {
  /** The name of the script. */
  readonly script: string;
  /**
   * Added to the priority: a negative number while the script fails, a positive one while it succeeds. -253 to 253, not
   * 0.
   */
  readonly weight: number;
}

/** Props of an instance that takes the address back as soon as it has the highest priority again. */
export interface PreemptingInstanceProps extends VrrpInstanceBase {
  /**
   * Names of scripts. If one of them fails, the address moves to another host at once.
   *
   * @default - none
   */
  readonly track?: readonly string[];
  /**
   * Scripts that change the priority.
   *
   * @default - none
   */
  readonly weights?: readonly WeightedScript[];
  /**
   * Seconds to wait before the instance takes the address back.
   *
   * @default 0
   */
  readonly preemptDelay?: number;
}

const SECONDS = { min: 0.01, max: 40, unit: 's' };
const ADDRESSES = required(list(text(IPV4_FORM), { minItems: 1, unique: true }));

const BASE: FieldsOf<VrrpInstanceBase> = {
  name: required(text(NAME_PATTERN)),
  interface: required(text(INTERFACE_PATTERN)),
  virtualRouterId: required(integer({ min: 1, max: 255 })),
  priority: required(integer({ min: 1, max: 254 })),
  unicastSource: required(text(IPV4_FORM)),
  unicastPeers: required(list(text(IPV4_FORM), { unique: true })),
  virtualAddresses: ADDRESSES,
  advertInterval: optional(decimal(SECONDS)),
  extra: optional(list(text({ ...LINE_PATTERN, maxLength: 1024 }))),
};
const SCRIPTS = list(text(NAME_PATTERN), { minItems: 1, unique: true });
const STAYING = object<StayingInstanceProps>({ ...BASE, track: required(SCRIPTS) });
const PREEMPTING = object<PreemptingInstanceProps>({
  ...BASE,
  track: optional(SCRIPTS),
  weights: optional(
    list(
      object<WeightedScript>({
        script: required(text(NAME_PATTERN)),
        weight: required(integer({ min: -253, max: 253 })),
      }),
      { minItems: 1 },
    ),
  ),
  preemptDelay: optional(integer({ min: 0, max: 1000, unit: 's' })),
});

/** The router ID in the examples of almost every guide. */
export const EVERYBODYS_ID = 51;
const ADVERT_INTERVAL = 0.3;
const MARK = Symbol.for('kvorum/VrrpInstance');

/**
 * A virtual address on one of its hosts. With `nopreempt`, keepalived never gives up an address because of a weight. So
 * there are two ways to create an instance, and only `preempt` accepts weights.
 */
export class VrrpInstance {
  /**
   * Keeps the address until the host or a script fails. A host that recovers does not take the address back, because
   * each move cuts all connections. Recommended.
   *
   * @throws KV12xx for invalid props, KV6102 for an address that a host already has, KV6105 for router ID 51, KV6111
   * for peers that are not the other hosts.
   */
  public static nopreempt(props: StayingInstanceProps): VrrpInstance {
    return new VrrpInstance(checkedOnce(STAYING, props, validateInstance), true);
  }

  /**
   * Takes the address whenever its priority is the highest.
   *
   * @throws Like `nopreempt`, and KV6110 when it tracks no script.
   */
  public static preempt(props: PreemptingInstanceProps): VrrpInstance {
    return new VrrpInstance(checkedOnce(PREEMPTING, props, validateInstance), false);
  }

  /** Whether `x` is a VrrpInstance, including one from another copy of the library. */
  public static isVrrpInstance(x: unknown): x is VrrpInstance {
    return hasMark(x, MARK);
  }

  /** Name of the instance in the log. */
  public readonly name: string;
  /** The virtual router ID. */
  public readonly virtualRouterId: number;
  /** The priority. */
  public readonly priority: number;
  /** The virtual addresses. */
  public readonly virtualAddresses: readonly string[];
  /** @internal */
  public readonly _interface: string;
  /** @internal */
  public readonly _source: string;
  /**
   * The position of this host's address among those of all hosts. Undefined if there is no other host.
   *
   * @internal
   */
  public readonly _position: number | undefined;

  private constructor(
    private readonly props: PreemptingInstanceProps,
    private readonly isStaying: boolean,
  ) {
    this.name = props.name;
    this.virtualRouterId = props.virtualRouterId;
    this.priority = props.priority;
    this._interface = props.interface;
    this._source = props.unicastSource;
    const { unicastPeers: peers, unicastSource: own } = props;
    this._position = peers.length === 0 ? undefined : peers.filter((peer) => peer < own).length;
    this.virtualAddresses = [...props.virtualAddresses];
    Object.defineProperty(this, MARK, { value: true });
  }

  /** @internal */
  public _scripts(): readonly string[] {
    return [...(this.props.track ?? []), ...(this.props.weights ?? []).map(({ script }) => script)];
  }

  /** @internal */
  public _lines(tracking: 'track_script' | 'track_file'): readonly string[] {
    const { props } = this;
    const { preemptDelay, advertInterval = ADVERT_INTERVAL, track = [], weights = [] } = props;
    const scripts = [...track, ...weights.map(({ script, weight }) => `${script} weight ${weight}`)];
    const isFound = props.interface === FOUND_ON_HOST;
    return [
      // The initial state has no effect in keepalived 2: the election decides.
      'state BACKUP',
      ...(this.isStaying ? ['nopreempt'] : []),
      ...(preemptDelay === undefined ? [] : [`preempt_delay ${preemptDelay}`]),
      isFound ? INCLUDE_INTERFACE : `interface ${props.interface}`,
      `virtual_router_id ${props.virtualRouterId}`,
      `priority ${props.priority}`,
      `advert_int ${advertInterval}`,
      `unicast_src_ip ${props.unicastSource}`,
      ...renderBlock('unicast_peer', props.unicastPeers),
      ...renderBlock(
        'virtual_ipaddress',
        props.virtualAddresses.map((address) => (isFound ? `${address}/32` : `${address}/32 dev ${props.interface}`)),
      ),
      ...renderBlock(tracking, scripts),
      ...(props.extra ?? []),
    ];
  }
}

/** A block of lines in braces. */
export function renderBlock(header: string, lines: readonly string[]): readonly string[] {
  return [`${header} {`, ...lines.map((line) => `    ${line}`), '}'];
}

function validateInstance(props: PreemptingInstanceProps): readonly Diagnostic[] {
  const { virtualRouterId, unicastSource, unicastPeers, virtualAddresses, advertInterval, weights = [] } = props;
  const problems: Diagnostic[] = [];
  if (virtualRouterId === EVERYBODYS_ID) {
    problems.push(
      problem(
        KEEPALIVED.everybodysId,
        'virtualRouterId',
        'the id is 51, as in most tutorials, and may collide with another cluster',
        { given: '51' },
      ),
    );
  }
  if (unicastPeers.includes(unicastSource)) {
    const more = { given: unicastSource };
    problems.push(problem(KEEPALIVED.badPeers, 'unicastPeers', 'the host is among its own peers', more));
  }
  if (props.track === undefined && weights.length === 0) {
    problems.push(
      problem(
        KEEPALIVED.noTrack,
        'track',
        'neither track nor weights is given, so the address stays on a host whose load balancer has failed',
      ),
    );
  }
  weights.forEach(({ weight }, i) => {
    if (weight !== 0) return;
    const more = { given: '0', fix: 'add the script to track: then the address moves when it fails' };
    problems.push(problem(KEEPALIVED.noTrack, `weights[${i}].weight`, 'a weight of 0 changes nothing', more));
  });
  virtualAddresses.forEach((address, i) => {
    if (address !== unicastSource && !unicastPeers.includes(address)) return;
    const more = { given: address };
    problems.push(
      problem(KEEPALIVED.addressTaken, `virtualAddresses[${i}]`, 'the virtual address is already used by a host', more),
    );
  });
  const hundredths = (advertInterval ?? ADVERT_INTERVAL) * 100;
  if (Math.abs(hundredths - Math.round(hundredths)) > 1e-6) {
    const more = {
      given: String(advertInterval),
      allowed: 'steps of 0.01 s',
      fix: `write ${Math.round(hundredths) / 100}`,
    };
    problems.push(problem(KEEPALIVED.badInterval, 'advertInterval', 'the interval is not a multiple of 0.01 s', more));
  }
  for (const [i, line] of (props.extra ?? []).entries()) problems.push(...validateExtra(line, `extra[${i}]`));
  return problems;
}

const WRITTEN = [
  ...['state', 'nopreempt', 'preempt_delay', 'interface', 'virtual_router_id', 'priority', 'advert_int'],
  ...['unicast_src_ip', 'unicast_peer', 'virtual_ipaddress', 'track_script'],
];

/** Validates an extra keepalived line in an instance or in the global settings. */
export function validateExtra(
  line: string,
  property: string,
  written: readonly string[] = WRITTEN,
): readonly Diagnostic[] {
  const [keyword = ''] = line.trim().split(/\s+/);
  const more = { given: line };
  if (/[{}]/.test(line)) return [problem(KEEPALIVED.badLine, property, 'the line opens or closes a block', more)];
  if (/^[@$~]|^include/.test(keyword)) {
    return [problem(KEEPALIVED.badLine, property, 'the line is a directive of the whole file', more)];
  }
  if (!written.includes(keyword)) return [];
  return [problem(KEEPALIVED.badLine, property, `kvorum already generates ${keyword}`, more)];
}
