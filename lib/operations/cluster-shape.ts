import { checkProps, readProps } from '../core/schema/props';
import { object, oneOf, optional } from '../core/schema/schema';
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
   * Where the machines come from. `cloud`: dhctl creates them, and scripts get their addresses from the API at run
   * time. The addresses in `masters` are not used.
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
 * A cluster as runbooks see it: its hosts, versions and paths. Plain data without secrets. The platform classes, such
 * as `KubeadmRunbooks`, provide the same runbooks, limited to those that the platform supports.
 */
export class ClusterShape {
  /**
   * A kubeadm cluster, created by the library or by hand. Either every master runs an etcd member as a static Pod, or
   * none does.
   *
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for a number of masters that is invalid for
   * etcd.
   */
  public static kubeadm(props: KubeadmRunbooksProps): ClusterShape {
    const given = readProps('', props);
    const make = (observed?: Observed): RunbooksOfShape => {
      return { platform: 'kubeadm', runbooks: new KubeadmRunbooks(given, observed) };
    };
    return new ClusterShape(make);
  }

  /**
   * A Deckhouse cluster. Each master and the arbiter run an etcd member as a static Pod.
   *
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for a number of masters that is invalid for
   * etcd, KV8004 for an arbiter that the release does not support, KV8101 for a `bootstrapped` that is not a master.
   */
  public static deckhouse(props: DeckhouseShapeProps): ClusterShape {
    const { machines, ...cluster } = readProps('', props);
    const { machines: from = 'static' } = checkProps('', MACHINES, machines === undefined ? {} : { machines });
    const make = (observed?: Observed): RunbooksOfShape =>
      from === 'static'
        ? { platform: 'deckhouse', runbooks: new StaticDeckhouseRunbooks(cluster, observed) }
        : { platform: 'cloud', runbooks: new CloudDeckhouseRunbooks(cluster, observed) };
    return new ClusterShape(make);
  }

  /**
   * An etcd on separate machines, run by systemd.
   *
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for an invalid number of members.
   */
  public static externalEtcd(props: EtcdRunbooksProps): ClusterShape {
    const given = readProps('', props);
    return new ClusterShape((observed) => ({ platform: 'etcd', runbooks: new EtcdRunbooks(given, observed) }));
  }

  /** The kubeadm settings. Undefined for other clusters. */
  public readonly kubeadm?: Required<Pick<KubeadmRunbooksProps, 'kubernetes' | 'endpoint' | 'joins'>> | undefined;
  /** The Deckhouse settings. Undefined for other clusters. */
  public readonly deckhouse?: DeckhousePlatform | undefined;
  /** The systemd unit of etcd. Undefined if etcd is a static Pod. */
  public readonly unit?: string | undefined;
  /** The URLs of an external etcd, for the API servers. Undefined if each master runs a member. */
  public readonly etcdServers?: readonly string[] | undefined;
  /** The name of the cluster. */
  public readonly name: string;
  /** The etcd version. */
  public readonly etcd: EtcdVersion;
  /** The masters, followed by the etcd arbiter if there is one. For an external etcd, its machines. */
  public readonly masters: readonly RunbookHost[];
  /** The other hosts. */
  public readonly workers: readonly RunbookHost[];
  /** The paths and ports of etcd on a host. */
  public readonly places: EtcdPlaces;
  private readonly cluster: RunbookCluster;

  /** @param _runbooks Called for each plan. It must not read the program's props again, because they may have changed. */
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

  /** Whether `masters` run the etcd members. */
  public get hasEtcd(): boolean {
    return this.cluster.hasEtcd;
  }

  /** A host by its name; undefined when there is none. */
  public host(name: string): RunbookHost | undefined {
    return this.cluster.host(name);
  }

  /** The peer URL of a member. The address may be a shell variable. */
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
