import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { KvorumError, raise } from '../../core/errors/error';
import { orRollback } from '../../core/errors/rollback';
import { checkProps } from '../../core/schema/props';
import { flag, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { Cidr } from '../../core/values/ip';
import { setStateAddress } from '../../terraform/state-address';
import { VpcGateway } from '../bindings/vpc/vpc-gateway';
import { VpcNetwork } from '../bindings/vpc/vpc-network';
import { VpcRouteTable } from '../bindings/vpc/vpc-route-table';
import { isPrivate, VpcSubnet } from '../bindings/vpc/vpc-subnet';
import { CLOUD, RESOURCE } from '../codes';
import type { YandexZone } from '../facts/zones';
import { UNNAMED_ZONES, YANDEX_ZONES } from '../facts/zones';
import { checkZone } from '../full-zone';
import { YandexSubnet } from './yandex-subnet';

/** A network with one subnet for each zone in use: a new one, or an existing one. */
export interface IYandexNetwork {
  /** ID of the network in the cloud. */
  readonly networkId: string;
  /** The subnets, in the order of their zones. */
  readonly subnets: readonly YandexSubnet[];
  /**
   * The subnet of a zone.
   *
   * @throws KV7103 when there is none.
   */
  subnet(zone: YandexZone): YandexSubnet;
}

/** Props of `YandexNetwork`. */
export interface YandexNetworkProps {
  /** Name of the network, unique in the folder. All parts are named after it. */
  readonly name: string;
  /**
   * The private network to split among the zones, from /14 to /26. Every zone has a fixed quarter of it, whether it is
   * used or not, so that a new zone never changes the others.
   */
  readonly cidr: string;
  /**
   * The zones with a subnet. Their order does not matter.
   *
   * @default - ru-central1-a, -b and -d, with a warning, because -b accepts no new machines
   */
  readonly zones?: readonly YandexZone[];
  /**
   * Address ranges for individual zones, instead of their quarters, for example `{ 'ru-central1-f': '10.10.64.0/18' }`.
   * ru-central1-f shares its quarter with ru-central1-e: to use both, set a range for the one that you add later. Do
   * not change the range of an existing subnet.
   *
   * @default - none
   */
  readonly ranges?: Readonly<Record<string, string>>;
  /**
   * Whether machines without a public address reach the Internet, through a NAT gateway.
   *
   * @default true
   */
  readonly natGateway?: boolean;
  /**
   * Labels of all its parts.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

/** An existing subnet. */
export interface ExistingSubnet {
  /** Zone of the subnet. */
  readonly zone: YandexZone;
  /** ID of the subnet in the cloud. */
  readonly id: string;
  /** Address range of the subnet. */
  readonly cidr: string;
}

/** An existing network. */
export interface ExistingNetwork {
  /** ID of the network in the cloud. */
  readonly networkId: string;
  /** The subnets to use, at most one per zone. */
  readonly subnets: readonly ExistingSubnet[];
}

const ZONE = oneOf<YandexZone>(YANDEX_ZONES);
const ID = text({ minLength: 1 });
// The addresses of hosts are computed from a range at synth, so it cannot be a token.
const RANGE = text({ pattern: /^(?![^]*\{TfToken\[)/, form: 'a network, for example 10.0.0.0/24' });

const PROPS = object<YandexNetworkProps>({
  name: required(
    text({ pattern: /^[a-z][-a-z0-9]{0,38}[a-z0-9]$/, form: '2 to 40 lower-case letters, digits and hyphens' }),
  ),
  cidr: required(RANGE),
  zones: optional(list(ZONE, { minItems: 1, unique: true })),
  ranges: optional(map(RANGE, { pattern: /^ru-central1-[abdef]$/, form: 'a zone, for example ru-central1-f' })),
  natGateway: optional(flag()),
  labels: optional(map(text())),
});

const EXISTING = object<ExistingNetwork>({
  networkId: required(ID),
  subnets: required(
    list(object<ExistingSubnet>({ zone: required(ZONE), id: required(ID), cidr: required(RANGE) }), { minItems: 1 }),
  ),
});

/**
 * A network in Yandex Cloud: one subnet per zone, a NAT gateway and a route to it. It creates a VpcNetwork, a VpcSubnet
 * per zone, a VpcGateway and a VpcRouteTable in the stack of its scope.
 */
export class YandexNetwork extends Construct implements IYandexNetwork {
  /**
   * Refers to an existing network. Nothing is created.
   *
   * @throws KV12xx, KV7104 with all problems in one error.
   */
  public static fromIds(network: ExistingNetwork): IYandexNetwork {
    const { networkId, subnets } = checkProps('', EXISTING, network, validateExisting);
    const found = inOrder(subnets.map(({ zone, id, cidr }) => YandexSubnet._of(zone, id, cidr)));
    return { networkId, subnets: found, subnet: (zone) => subnetIn(found, zone) };
  }

  /** ID of the network in the cloud. */
  public readonly networkId: string;
  /** The subnets, in the order of their zones. */
  public readonly subnets: readonly YandexSubnet[];
  /** @internal */
  public readonly _hasNatGateway: boolean;

  /** @throws KV12xx, KV7005 with all problems in one error. */
  public constructor(scope: Construct, id: string, props: YandexNetworkProps) {
    const given = checkProps(pathOf(scope, id), PROPS, props, validateRange);
    super(scope, id);
    const made = orRollback(this, () => this.make(given));
    this.networkId = made.networkId;
    this.subnets = made.subnets;
    this._hasNatGateway = given.natGateway !== false;
  }

  /**
   * The subnet of a zone.
   *
   * @throws KV7103 when there is none.
   */
  public subnet(zone: YandexZone): YandexSubnet {
    return subnetIn(this.subnets, zone);
  }

  private make(props: YandexNetworkProps): Pick<IYandexNetwork, 'networkId' | 'subnets'> {
    const { name, natGateway = true } = props;
    const labels = props.labels === undefined ? {} : { labels: props.labels };
    const network = new VpcNetwork(this, 'Resource', { name, ...labels });
    setStateAddress(network, name);
    const routeTableId = natGateway ? this.routeToInternet(name, network.id, labels) : undefined;
    const subnets = rangesOf(props).map(({ zone, range: part }) => {
      const subnet = new VpcSubnet(this, zone, {
        name: `${name}-${zone}`,
        networkId: network.id,
        zone,
        v4CidrBlocks: [part],
        ...labels,
        ...(routeTableId === undefined ? {} : { routeTableId }),
      });
      setStateAddress(subnet, `${name}-${zone}`);
      checkZone(this, zone, 'zones');
      return YandexSubnet._of(zone, subnet.id, part);
    });
    return { networkId: network.id, subnets };
  }

  private routeToInternet(name: string, networkId: string, labels: object): string {
    const gateway = new VpcGateway(this, 'Gateway', { name, sharedEgressGateway: {}, ...labels });
    setStateAddress(gateway, name);
    const staticRoute = [{ destinationPrefix: '0.0.0.0/0', gatewayId: gateway.id }];
    const routes = new VpcRouteTable(this, 'RouteTable', { name, networkId, staticRoute, ...labels });
    setStateAddress(routes, name);
    return routes.id;
  }
}

function subnetIn(subnets: readonly YandexSubnet[], zone: YandexZone): YandexSubnet {
  const found = subnets.find((subnet) => subnet.zone === zone);
  if (found !== undefined) return found;
  const message = 'the network has no subnet in this zone';
  const allowed = subnets.map((subnet) => subnet.zone).join(', ');
  return raise(new KvorumError(CLOUD.zone, undefined, { message, given: zone, allowed }));
}

function inOrder(subnets: readonly YandexSubnet[]): readonly YandexSubnet[] {
  return YANDEX_ZONES.flatMap((zone) => subnets.filter((subnet) => subnet.zone === zone));
}

// The quarter of the network that each zone gets. The first four entries must not change, because running clusters use
// them.
const QUARTERS: Readonly<Record<YandexZone, number>> = {
  'ru-central1-a': 0,
  'ru-central1-b': 1,
  'ru-central1-d': 2,
  'ru-central1-e': 3,
  'ru-central1-f': 3,
};

interface ZoneRange {
  readonly zone: YandexZone;
  readonly range: string;
}

/** The range of each zone, in the order of the zones. */
function rangesOf({ cidr, zones = UNNAMED_ZONES, ranges = {} }: YandexNetworkProps): readonly ZoneRange[] {
  const whole = Cidr.parse(cidr);
  const quarters = whole.split(whole.prefix + 2);
  const used = YANDEX_ZONES.filter((zone) => zones.includes(zone));
  return used.map((zone) => ({ zone, range: ranges[zone] ?? String(quarters[QUARTERS[zone]]) }));
}

function validateRange(props: YandexNetworkProps): readonly Diagnostic[] {
  const { cidr, ranges = {} } = props;
  if (!isNetworkOf(cidr, 14, 26)) {
    const allowed = 'a private network without host bits, /14 to /26, for example 10.10.0.0/16';
    return [problem(RESOURCE.network, 'cidr', 'the network cannot be split into subnets', { given: cidr, allowed })];
  }
  const bad = Object.entries(ranges).filter(([, range]) => !isNetworkOf(range, 16, 28));
  if (bad.length > 0) {
    const allowed = 'a private network without host bits, /16 to /28, for example 10.10.64.0/18';
    return bad.map(([zone, given]) =>
      problem(RESOURCE.network, `ranges.${zone}`, 'a subnet cannot have this range', { given, allowed }),
    );
  }
  return validateOverlap(rangesOf(props));
}

function isNetworkOf(text: string, widest: number, narrowest: number): boolean {
  const range = Cidr.isValid(text) ? Cidr.parse(text) : undefined;
  return range !== undefined && range.prefix >= widest && range.prefix <= narrowest && isPrivate(range);
}

function validateOverlap(all: readonly ZoneRange[]): readonly Diagnostic[] {
  return all.flatMap(({ zone, range }, i) => {
    const other = all.slice(0, i).find((earlier) => Cidr.parse(earlier.range).overlaps(Cidr.parse(range)));
    if (other === undefined) return [];
    const fix =
      `set a range for the new one in ranges, for example the range of a zone that the network never had: ` +
      `ranges: { '${zone}': '...' }`;
    return [
      problem(CLOUD.ranges, `ranges.${zone}`, `the range overlaps that of the zone ${other.zone}`, {
        given: range,
        fix,
      }),
    ];
  });
}

function validateExisting({ subnets }: ExistingNetwork): readonly Diagnostic[] {
  return subnets.flatMap(({ cidr, zone }, i) => {
    const at = `subnets[${i}]`;
    if (!Cidr.isValid(cidr)) {
      const details = { given: cidr, allowed: 'for example 10.0.0.0/24' };
      return [problem(RESOURCE.network, `${at}.cidr`, 'the value is not a network', details)];
    }
    const earlier = subnets.slice(0, i);
    const same = earlier.some((other) => other.zone === zone);
    const range = Cidr.parse(cidr);
    const overlap = earlier.find((other) => Cidr.lenient(other.cidr)?.overlaps(range));
    return [
      ...(same ? [problem(CLOUD.zone, `${at}.zone`, 'the zone has a subnet already', { given: zone })] : []),
      ...(overlap ? [problem(CLOUD.ranges, `${at}.cidr`, `it overlaps ${overlap.cidr}`, { given: cidr })] : []),
    ];
  });
}
