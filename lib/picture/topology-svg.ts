import { counted } from '../core/errors/format';
import { quorumOf } from '../topology/quorum';
import type { ClusterMap, MappedHost } from './cluster-map';
import { zonesOf } from './cluster-map';
import type { Loss } from './losses';
import { computeLosses, serves, unplacedHosts, worstOf } from './losses';
import type { Box, Tone } from './svg';
import { Svg } from './svg';

const MARGIN = 24;
const GAP = 20;
const NARROWEST_CARD = 160;
const NARROWEST_PAGE = 840;
const CARD = 54;
const CARD_WITH_BADGES = 82;
const BAR = 24;
const ROW = 30;

/** Draws a cluster: the request route from top to bottom, zones side by side, and the failures that it survives. */
export function renderTopologySvg(map: ClusterMap, svg = new Svg()): string {
  return new TopologyPicture(map, svg).toString();
}

/** The hosts of a zone. */
interface Column {
  readonly title: string;
  readonly controlPlane: readonly MappedHost[];
  readonly workers: readonly MappedHost[];
}

class TopologyPicture {
  private readonly losses: readonly Loss[];
  private readonly columns: readonly Column[];
  private readonly slots: number;
  /** Without the margins. */
  private readonly width: number;
  /** The lower edge of what is drawn. */
  private y = 0;

  public constructor(
    private readonly map: ClusterMap,
    private readonly svg: Svg,
  ) {
    this.losses = computeLosses(map);
    this.columns = columnsOf(map);
    this.slots = this.columns.reduce((sum, column) => sum + slotsOf(column), 0);
    const widest = Math.max(this.slots, map.holders.length, map.members.length);
    this.width = Math.max(NARROWEST_PAGE, widest * (NARROWEST_CARD + GAP));
  }

  public toString(): string {
    const title = this.heading();
    this.endpoint();
    this.zones();
    this.externalEtcd();
    this.table();
    return this.svg.toString(this.width + 2 * MARGIN, this.y + MARGIN / 2, title);
  }

  private heading(): string {
    const { name, platform, masters, hosts } = this.map;
    const workers = hosts.filter(({ role }) => role === 'worker').length;
    const about = [
      platform,
      counted(masters.length, 'master'),
      ...(workers === 0 ? [] : [counted(workers, 'worker')]),
    ].join(' · ');
    const worst = (['master', 'etcd member', 'zone'] as const).flatMap((sort) => worstOf(this.losses, sort) ?? []);
    // An externally managed load balancer may be redundant itself, but a single haproxy host is not.
    const ownBalancer = this.map.route.balancer === undefined ? worstOf(this.losses, 'balancer') : undefined;
    const fatal =
      worst.find((loss) => !serves(loss)) ?? (ownBalancer?.outcome === 'unreachable' ? ownBalancer : undefined);
    const verdict =
      fatal === undefined
        ? `survives the loss of any one ${worst
            .map(({ sort }) => sort)
            .join(', ')
            .replace(/, (?!.*,)/, ' or ')}`
        : `does not survive the loss of ${fatal.name}`;
    this.svg.text(MARGIN, 42, 24, name, 'bold', this.width * 0.4);
    this.svg.text(MARGIN, 64, 14, about, 'grey');
    this.svg.text(
      MARGIN + this.width,
      42,
      14,
      verdict,
      `${fatal === undefined ? 'good' : 'bad'} bold end`,
      this.width * 0.57,
    );
    const unplaced = unplacedHosts(this.map);
    if (fatal === undefined && unplaced.length > 0) {
      const caveat = `but maybe not of a zone: ${counted(unplaced.length, 'host')} without one`;
      this.svg.text(MARGIN + this.width, 64, 14, caveat, 'warn end');
    }
    this.y = 64;
    return `${name}: ${about}; ${verdict}`;
  }

  private endpoint(): void {
    const { route, holders } = this.map;
    const { endpoint, virtualIp, balancer, nodeLocal = false } = route;
    if (virtualIp === undefined && balancer === undefined) {
      const direct =
        holders[0] === undefined ? 'users and CI connect to a master' : `every request goes to ${endpoint}`;
      this.bar(nodeLocal ? `each node has a proxy to all API servers; ${direct}` : direct);
      return;
    }
    const clients = this.slot(0, 2, this.y + GAP, CARD);
    const address = this.slot(1, 2, this.y + GAP, CARD);
    this.card(
      clients,
      nodeLocal ? 'people, CI' : 'people, CI, nodes',
      virtualIp === undefined && nodeLocal ? 'outside the cluster' : endpoint,
    );
    this.card(
      address,
      virtualIp ?? balancer ?? '',
      virtualIp === undefined ? 'one address for all masters' : 'virtual address, on one host at a time',
      'blue',
    );
    this.svg.path(`M${clients.x + clients.width} ${clients.y + CARD / 2}H${address.x}`, 'flow');
    this.y = address.y + CARD;
    if (virtualIp === undefined) this.link(address, this.y, this.y + GAP);
    else this.holders(address);
    this.bar(`requests go to any API server${nodeLocal ? '; each node has its own proxy for that' : ''}`);
  }

  private holders(address: Box): void {
    const { holders } = this.map;
    const top = this.y + 28;
    holders.forEach(({ name, role, zone }, i) => {
      const box = this.slot(i, holders.length, top, CARD);
      const style = i === 0 ? 'flow' : 'spare';
      this.svg.path(`M${middleOf(address)} ${this.y}v14H${middleOf(box)}V${top}`, style);
      this.link(box, top + CARD, top + CARD + GAP, style);
      this.card(
        box,
        'haproxy',
        role === 'balancer' && zone !== undefined && zone !== name ? `on ${name} in ${zone}` : `on ${name}`,
      );
    });
    this.y = top + CARD;
  }

  private zones(): void {
    const { members } = this.map;
    const above = this.y;
    const top = above + GAP;
    const etcd = top + CARD_WITH_BADGES + 12;
    const hasWorkers = this.columns.some(({ workers }) => workers.length > 0);
    const bottom = etcd + BAR + (hasWorkers ? 12 + CARD : 0) + 30;
    let first = 0;
    for (const column of this.columns) {
      const { title, controlPlane, workers } = column;
      const span = this.slot(first, this.slots, etcd + BAR + 12, CARD, slotsOf(column));
      const isFatal = this.isFatal(title);
      this.svg.rect(
        { x: span.x - 6, y: top - 8, width: span.width + 12, height: bottom - top + 8 },
        isFatal ? 'bad' : 'zone',
      );
      this.svg.text(middleOf(span), bottom - 10, 13, title, `${isFatal ? 'bad' : 'grey'} bold mid`, span.width);
      controlPlane.forEach((host, i) => {
        const box = this.slot(first + i, this.slots, top, CARD_WITH_BADGES);
        if (host.role === 'master') this.link(box, above, top);
        this.link(box, top + CARD_WITH_BADGES, etcd);
        this.controlPlaneHost(box, host);
      });
      if (workers.length > 0) this.card(span, counted(workers.length, 'worker'), summarizeNames(workers));
      first += slotsOf(column);
    }
    const { route, etcdBalancers } = this.map;
    const behind = etcdBalancers.length === 0 ? '' : ` behind ${etcdBalancers.join(', ')}`;
    const text = `${route.etcd === undefined ? 'etcd' : `external etcd${behind}`}: needs ${quorumOf(members.length)} of ${counted(members.length, 'member')}`;
    const { width } = this.slot(
      0,
      this.slots,
      etcd,
      BAR,
      this.columns.flatMap(({ controlPlane }) => controlPlane).length,
    );
    this.svg.bar({ x: MARGIN, y: etcd, width, height: BAR }, text, 'blue');
    if (members.some(({ role }) => role === 'etcd'))
      this.svg.path(`M${MARGIN} ${etcd + BAR / 2}h-14V${bottom + GAP + CARD / 2}H${this.width}`, 'flow');
    this.y = bottom;
  }

  private isFatal(zone: string | undefined): boolean {
    return this.losses.some((loss) => loss.sort === 'zone' && loss.name === zone && !serves(loss));
  }

  private controlPlaneHost(box: Box, host: MappedHost): void {
    this.card(box, host.name, host.address);
    const next =
      host.role === 'master'
        ? this.svg.badge(box.x + 12, box.y + 52, 'API', 'blue')
        : this.svg.badge(box.x + 12, box.y + 52, 'arbiter', 'grey');
    if (this.map.members.includes(host)) this.svg.badge(next, box.y + 52, 'etcd', 'blue');
  }

  private externalEtcd(): void {
    const members = this.map.members.filter(({ role }) => role === 'etcd');
    members.forEach(({ name, zone }, i) => {
      const detail = zone === undefined ? 'etcd, zone unknown' : `etcd in ${zone}`;
      this.card(this.slot(i, members.length, this.y + GAP, CARD), name, detail, this.isFatal(zone) ? 'bad' : 'card');
    });
    if (members.length > 0) this.y += GAP + CARD;
  }

  private table(): void {
    this.svg.text(MARGIN, this.y + 34, 15, 'If this is lost', 'bold');
    this.y += 44;
    for (const loss of summarizeLosses(this.losses)) {
      this.svg.path(`M${MARGIN} ${this.y}h${this.width}`, 'rule');
      this.svg.text(MARGIN, this.y + 20, 13, loss.name, 'plain', 220);
      this.svg.badge(MARGIN + 220, this.y + 5, loss.outcome, toneOf(loss));
      this.svg.text(MARGIN + 402, this.y + 20, 12, loss.note, 'grey');
      this.y += ROW;
    }
  }

  /** One or more of the equally wide slots in a row. */
  private slot(index: number, count: number, y: number, height: number, span = 1): Box {
    const step = (this.width + GAP) / count;
    return { x: MARGIN + Math.round(index * step), y, width: Math.round(span * step) - GAP, height };
  }

  private card(box: Box, title: string, detail: string | undefined, style = 'card'): void {
    this.svg.rect(box, style);
    this.svg.text(box.x + 12, box.y + 23, 14, title, 'bold', box.width - 20);
    if (detail !== undefined) this.svg.text(box.x + 12, box.y + 42, 12, detail, 'grey', box.width - 20);
  }

  private bar(text: string): void {
    this.svg.bar(this.slot(0, 1, this.y + GAP, BAR), text, 'blue');
    this.y += GAP + BAR;
  }

  private link(box: Box, from: number, to: number, style: 'flow' | 'spare' = 'flow'): void {
    this.svg.path(`M${middleOf(box)} ${from}V${to}`, style);
  }
}

/** Zones that have only workers share the last column, because there may be hundreds of racks. */
function columnsOf({ hosts }: ClusterMap): readonly Column[] {
  const controlPlane = hosts.filter(({ role }) => role === 'master' || role === 'arbiter');
  const workers = hosts.filter(({ role }) => role === 'worker');
  const zones = [...new Set([...zonesOf(controlPlane), ...controlPlane.map(({ zone }) => zone)])];
  const columns = zones.map((zone): Column => {
    const isThere = (host: MappedHost): boolean => host.zone === zone;
    return {
      title: zone ?? 'zone unknown',
      controlPlane: controlPlane.filter(isThere),
      workers: workers.filter(isThere),
    };
  });
  const others = workers.filter(({ zone }) => !zones.includes(zone));
  const [title, ...more] = new Set(others.map(({ zone }) => zone ?? 'zone unknown'));
  return title === undefined
    ? columns
    : [...columns, { title: more.length === 0 ? title : 'other zones', controlPlane: [], workers: others }];
}

/** Merges losses of the same kind and outcome into one row. */
function summarizeLosses(losses: readonly Loss[]): readonly Loss[] {
  const groups = new Map<string, Loss[]>();
  for (const loss of losses) {
    const key = [loss.sort, loss.outcome, loss.note].join();
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(loss);
  }
  return [...groups.values()].map((group) => {
    const first = group[0]!;
    const isAll = group.length > 1 && group.length === losses.filter(({ sort }) => sort === first.sort).length;
    return { ...first, name: isAll ? `any one ${first.sort}` : summarizeNames(group, 'or') };
  });
}

function toneOf(loss: Loss): Tone {
  if (loss.outcome === 'serves') return 'good';
  return loss.outcome.startsWith('serves') ? 'warn' : 'bad';
}

function summarizeNames([first, ...others]: readonly { readonly name: string }[], word = 'and'): string {
  if (others.length === 0) return first!.name;
  return `${first!.name} ${word} ${others.length === 1 ? others[0]!.name : `${others.length} others`}`;
}

function slotsOf({ controlPlane }: Column): number {
  return Math.max(1, controlPlane.length);
}

function middleOf({ x, width }: Box): number {
  return x + Math.round(width / 2);
}
