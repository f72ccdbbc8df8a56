import { checkedProps, readProps } from '../core/schema/props';
import { oneOf, optional, object } from '../core/schema/schema';
import { CloudDeckhouseRunbooks } from '../deckhouse/runbooks/cloud/cloud-deckhouse-runbooks';
import type { DeckhouseRunbooksProps } from '../deckhouse/runbooks/cluster';
import { StaticDeckhouseRunbooks } from '../deckhouse/runbooks/static/static-deckhouse-runbooks';
import type { EtcdRunbooksProps } from '../etcd/runbooks/cluster';
import { EtcdRunbooks } from '../etcd/runbooks/etcd-runbooks';
import type { EtcdVersion } from '../etcd/version';
import type { KubeadmRunbooksProps } from '../kubeadm/runbooks/cluster';
import { KubeadmRunbooks } from '../kubeadm/runbooks/kubeadm-runbooks';
import type { EtcdPlaces, RunbookCluster } from '../runbooks/cluster';
import type { RunbookHost } from '../runbooks/host';
import type { Observed } from '../runbooks/observed';

/** Props of `ClusterShape.deckhouse`. */
export interface DeckhouseShapeProps extends DeckhouseRunbooksProps {
  /**
   * Where the machines come from. `cloud`: dhctl makes them, and their addresses are asked of the API when a script runs; those of
   * `masters` are not used.
   *
   * @default 'static'
   */
  readonly machines?: 'static' | 'cloud';
}

/** The platform of a Deckhouse cluster. */
export interface DeckhousePlatform extends Required<
  Pick<DeckhouseShapeProps, 'release' | 'machines' | 'bootstrapped'>
> {
  /**
   * The name of the etcd arbiter.
   *
   * @default - there is none
   */
  readonly arbiter?: string;
}

/** The runbooks of a cluster, by its platform. */
export type RunbooksOfShape =
  | { readonly platform: 'kubeadm'; readonly runbooks: KubeadmRunbooks }
  | { readonly platform: 'etcd'; readonly runbooks: EtcdRunbooks }
  | { readonly platform: 'deckhouse'; readonly runbooks: StaticDeckhouseRunbooks }
  | { readonly platform: 'cloud'; readonly runbooks: CloudDeckhouseRunbooks };

const MACHINES = object<Pick<DeckhouseShapeProps, 'machines'>>({ machines: optional(oneOf(['static', 'cloud'])) });

/**
 * A cluster as runbooks see it: its hosts, its versions, and where things are on them. Plain data without secrets. A class for each
 * platform, such as `KubeadmRunbooks`, has the same runbooks, and only those that the platform has.
 */
export class ClusterShape {
  /**
   * A kubeadm cluster, made by the library or by hand. Each master has an etcd member, as a static Pod, or none of them has.
   *
   * @throws KV12xx for invalid props, KV8001 for hosts that occur twice, KV8002 for a number of masters that etcd cannot have.
   */
  public static kubeadm(props: KubeadmRunbooksProps): ClusterShape {
    const given = readProps('', props);
    const make = (observed?: Observed): RunbooksOfShape => {
      return { platform: 'kubeadm', runbooks: new KubeadmRunbooks(given, observed) };
    };
    return new ClusterShape(make);
  }

  /**
   * A Deckhouse cluster. Each master has an etcd member, as a static Pod, and so has the arbiter.
   *
   * @throws KV12xx for invalid props, KV8001 for hosts that occur twice, KV8002 for a number of masters that etcd cannot have,
   * KV8004 for an arbiter that the release does not know, KV8101 for a `bootstrapped` that is not a master.
   */
  public static deckhouse(props: DeckhouseShapeProps): ClusterShape {
    const { machines, ...cluster } = readProps('', props);
    const { machines: from = 'static' } = checkedProps('', MACHINES, machines === undefined ? {} : { machines });
    const make = (observed?: Observed): RunbooksOfShape =>
      from === 'static'
        ? { platform: 'deckhouse', runbooks: new StaticDeckhouseRunbooks(cluster, observed) }
        : { platform: 'cloud', runbooks: new CloudDeckhouseRunbooks(cluster, observed) };
    return new ClusterShape(make);
  }

  /**
   * An etcd on separate machines, run by systemd.
   *
   * @throws KV12xx for invalid props, KV8001 for hosts that occur twice, KV8002 for a number of members that etcd cannot have.
   */
  public static externalEtcd(props: EtcdRunbooksProps): ClusterShape {
    const given = readProps('', props);
    return new ClusterShape((observed) => ({ platform: 'etcd', runbooks: new EtcdRunbooks(given, observed) }));
  }

  /** The Kubernetes of kubeadm; undefined for other clusters. */
  public readonly kubeadm?: Required<Pick<KubeadmRunbooksProps, 'kubernetes' | 'endpoint' | 'joins'>> | undefined;
  /** The Deckhouse; undefined for other clusters. */
  public readonly deckhouse?: DeckhousePlatform | undefined;
  /** The unit of etcd; undefined if it is a static Pod. */
  public readonly unit?: string | undefined;
  /** The URLs of an etcd that is not on the masters, for its API servers; undefined if each master has a member. */
  public readonly etcdServers?: readonly string[] | undefined;
  /** The name of the cluster. */
  public readonly name: string;
  /** The version of etcd. */
  public readonly etcd: EtcdVersion;
  /** The masters, and the etcd arbiter as the last one where there is one; or the machines of an external etcd. */
  public readonly masters: readonly RunbookHost[];
  /** The other hosts. */
  public readonly workers: readonly RunbookHost[];
  /** Where etcd has its things on a host. */
  public readonly places: EtcdPlaces;
  private readonly cluster: RunbookCluster;

  /** @param _runbooks Called for each plan: it must not read the props of the program again, which may have changed. */
  private constructor(
    /** @internal */
    public readonly _runbooks: (observed?: Observed) => RunbooksOfShape,
  ) {
    this.cluster = _runbooks().runbooks._cluster;
    const { name, etcd, masters, workers, places, unit, etcdServers } = this.cluster;
    this.name = name;
    this.etcd = etcd;
    this.masters = masters;
    this.workers = workers;
    this.places = places;
    this.unit = unit;
    this.etcdServers = etcdServers;
    const { kubernetes, endpoint, joins, deckhouse } = this.cluster.toJSON() as unknown as Platforms;
    if (kubernetes !== undefined) this.kubeadm = { kubernetes, endpoint, joins };
    this.deckhouse = deckhouse;
  }

  /** Whether the hosts with etcd are masters of a Kubernetes cluster. */
  public get hasKubernetes(): boolean {
    return this.cluster.hasKubernetes;
  }

  /** Whether `masters` carry the etcd members. */
  public get hasEtcd(): boolean {
    return this.cluster.hasEtcd;
  }

  /** A host by its name; undefined when there is none. */
  public host(name: string): RunbookHost | undefined {
    return this.cluster.host(name);
  }

  /** The URL of a member for the other members. The address may be a variable of the shell. */
  public peerUrl(address: string): string {
    return this.cluster.peerUrl(address);
  }

  /** The shape as plain data, always in the same order: equal shapes have equal JSON. */
  public toJSON(): Readonly<Record<string, unknown>> {
    return this.cluster.toJSON();
  }
}

/** What the platforms add to the data of a cluster. */
interface Platforms {
  readonly kubernetes: string | undefined;
  readonly endpoint: string;
  readonly joins: 'kubeadm' | 'boot';
  readonly deckhouse: DeckhousePlatform | undefined;
}
