import { SUBDOMAIN_PATTERN } from '../core/schema/patterns';
import { checkedProps } from '../core/schema/props';
import { object, optional, text } from '../core/schema/schema';
import type { RebuildMastersProps } from '../deckhouse/runbooks/cloud/cloud-deckhouse-runbooks';
import { REBUILD } from '../deckhouse/runbooks/cloud/cloud-deckhouse-runbooks';
import type { UpgradeDeckhouseProps } from '../deckhouse/runbooks/deckhouse-runbooks';
import { UPGRADE_DECKHOUSE } from '../deckhouse/runbooks/deckhouse-runbooks';
import { notServedByDeckhouse } from '../deckhouse/runbooks/refusals';
import type { AddNodesProps } from '../deckhouse/runbooks/static/add-nodes';
import { ADD_NODES } from '../deckhouse/runbooks/static/add-nodes';
import { noArbiterHere } from '../deckhouse/runbooks/static/scale-with-arbiter';
import type {
  AdoptNodesProps,
  RemoveNodesProps,
  StaticScaleMastersProps,
} from '../deckhouse/runbooks/static/static-deckhouse-runbooks';
import { ADOPT_NODES, REMOVE_NODES, SCALE_STATIC } from '../deckhouse/runbooks/static/static-deckhouse-runbooks';
import type { UpgradeEtcdProps } from '../etcd/runbooks/etcd-runbooks';
import { UPGRADE_ETCD } from '../etcd/runbooks/etcd-runbooks';
import type {
  ChangeEtcdServersProps,
  MoveHostsProps,
  UpgradeKubernetesProps,
} from '../kubeadm/runbooks/kubeadm-runbooks';
import { CHANGE_SERVERS, MOVE, notOnMasters, UPGRADE_KUBERNETES } from '../kubeadm/runbooks/kubeadm-runbooks';
import type { ReconfigureControlPlaneProps } from '../kubeadm/runbooks/reconfigure-control-plane';
import { RECONFIGURE } from '../kubeadm/runbooks/reconfigure-control-plane';
import type { RotateEncryptionKeyProps } from '../kubeadm/runbooks/rotate-encryption-key';
import { ROTATE } from '../kubeadm/runbooks/rotate-encryption-key';
import { OPERATIONS } from '../runbooks/codes';
import { without } from '../runbooks/host';
import { hostsOf } from '../runbooks/masters-to';
import type { Observed } from '../runbooks/observed';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { isRefusal, refusal } from '../runbooks/refusal';
import { refusalOfMasters } from '../runbooks/steps/masters';
import type { ClusterShape, RunbooksOfShape } from './cluster-shape';

/** Props of `Operation.scaleMasters`. Each platform serves some of them. */
export type ScaleMastersProps = StaticScaleMastersProps;

/** Props of `Operation.replaceMaster`. */
export interface ReplaceMasterProps {
  /**
   * The master that is lost.
   *
   * @default - it is named when the script is run: `--dead master-2`
   */
  readonly dead?: string;
}

const REPLACE = object<ReplaceMasterProps>({ dead: optional(text(SUBDOMAIN_PATTERN)) });

type Made = Plan | Refusal | undefined;

/**
 * Something that is done with a cluster after its first day. It becomes a plan for one cluster, or a refusal where the cluster does not have
 * it. The class of a platform, such as `KubeadmRunbooks`, has only what there is for its clusters.
 */
export class Operation {
  /**
   * Changes which hosts are masters, and which is the etcd arbiter: adds new ones first, then takes others away, one at a time.
   *
   * @throws KV12xx for invalid props.
   */
  public static scaleMasters(props: ScaleMastersProps): Operation {
    const given = checkedProps('', SCALE_STATIC, props);
    return new Operation('scale-masters', (of) => scaled(of, given));
  }

  /**
   * Replaces a master that is lost permanently, also the first one, by a machine with the same name.
   *
   * @throws KV12xx for invalid props.
   */
  public static replaceMaster(props: ReplaceMasterProps = {}): Operation {
    const { dead } = checkedProps('', REPLACE, props);
    return new Operation('replace-master', ({ runbooks }) => runbooks.replaceMaster(dead));
  }

  /** Replaces a lost etcd arbiter by a machine with the same name and address. For Deckhouse clusters that have one. */
  public static replaceArbiter(): Operation {
    return new Operation('replace-arbiter', (of) =>
      of.platform === 'deckhouse' ? of.runbooks.replaceArbiter() : undefined,
    );
  }

  /**
   * Takes workers out of a kubeadm cluster, or of Deckhouse on static hosts, which also empties their machines.
   *
   * @throws KV12xx for invalid props.
   */
  public static removeNodes(props: RemoveNodesProps = {}): Operation {
    const given = checkedProps('', REMOVE_NODES, props);
    return new Operation('remove-nodes', (of) =>
      of.platform === 'deckhouse' || of.platform === 'kubeadm' ? of.runbooks.removeNodes(given) : undefined,
    );
  }

  /**
   * Gives hosts of a kubeadm cluster new machines at other addresses, for example in another zone, one at a time.
   *
   * @throws KV12xx for invalid props.
   */
  public static moveHosts(props: MoveHostsProps): Operation {
    const given = checkedProps('', MOVE, props);
    return new Operation('move-hosts', (of) => (of.platform === 'kubeadm' ? of.runbooks.moveHosts(given) : undefined));
  }

  /**
   * Hands static nodes that a person or dhctl has set up over to Deckhouse. Each gets a StaticInstance, and stays the node that it is.
   *
   * @throws KV12xx for invalid props.
   */
  public static adoptNodes(props: AdoptNodesProps = {}): Operation {
    const given = checkedProps('', ADOPT_NODES, props);
    return new Operation('adopt-nodes', (of) =>
      of.platform === 'deckhouse' ? of.runbooks.adoptNodes(given) : undefined,
    );
  }

  /**
   * Gives all masters new machines, one by one: with another image of their operating system, or other hardware.
   *
   * @throws KV12xx for invalid props.
   */
  public static rebuildMasters(props: RebuildMastersProps = {}): Operation {
    const given = checkedProps('', REBUILD, props);
    return new Operation('rebuild-masters', (of) => {
      if (of.platform === 'deckhouse') return undefined;
      return of.platform === 'cloud' ? of.runbooks.rebuildMasters(given) : of.runbooks.rebuildMasters();
    });
  }

  /**
   * Takes a kubeadm cluster to the next version of Kubernetes: the control planes one at a time, then the kubelets.
   *
   * @throws KV12xx for invalid props.
   */
  public static upgradeKubernetes(props: UpgradeKubernetesProps): Operation {
    const given = checkedProps('', UPGRADE_KUBERNETES, props);
    return new Operation('upgrade-kubernetes', (of) =>
      of.platform === 'kubeadm' ? of.runbooks.upgradeKubernetes(given) : undefined,
    );
  }

  /**
   * Gives the control plane of a kubeadm cluster other settings: flags of its components, and the audit policy.
   *
   * @throws KV12xx for invalid props.
   */
  public static reconfigureControlPlane(props: ReconfigureControlPlaneProps): Operation {
    const given = checkedProps('', RECONFIGURE, props);
    return new Operation('reconfigure-control-plane', (of) =>
      of.platform === 'kubeadm' ? of.runbooks.reconfigureControlPlane(given) : undefined,
    );
  }

  /**
   * Replaces the key that encrypts the Secrets of a cluster of the class `Kubeadm`.
   *
   * @throws KV12xx for invalid props.
   */
  public static rotateEncryptionKey(props: RotateEncryptionKeyProps): Operation {
    const given = checkedProps('', ROTATE, props);
    return new Operation('rotate-encryption-key', (of) =>
      of.platform === 'kubeadm' ? of.runbooks.rotateEncryptionKey(given) : undefined,
    );
  }

  /** Updates Flatcar or Fedora CoreOS on the masters of a kubeadm cluster, one by one. */
  public static updateMasters(): Operation {
    return new Operation('update-masters', (of) =>
      of.platform === 'kubeadm' ? of.runbooks.updateMasters() : undefined,
    );
  }

  /**
   * Makes nodes of hosts that a Deckhouse cluster cannot reach by SSH.
   *
   * @throws KV12xx for invalid props.
   */
  public static addNodes(props: AddNodesProps): Operation {
    const given = checkedProps('', ADD_NODES, props);
    return new Operation('add-nodes', (of) => (of.platform === 'deckhouse' ? of.runbooks.addNodes(given) : undefined));
  }

  /**
   * Takes a Deckhouse cluster to the next release.
   *
   * @throws KV12xx for invalid props.
   */
  public static upgradeDeckhouse(props: UpgradeDeckhouseProps): Operation {
    const given = checkedProps('', UPGRADE_DECKHOUSE, props);
    return new Operation('upgrade-deckhouse', (of) =>
      of.platform === 'deckhouse' || of.platform === 'cloud' ? of.runbooks.upgradeDeckhouse(given) : undefined,
    );
  }

  /**
   * Takes an etcd on separate machines to the next version, one member after the other, the leader last.
   *
   * @throws KV12xx for invalid props.
   */
  public static upgradeEtcd(props: UpgradeEtcdProps): Operation {
    const given = checkedProps('', UPGRADE_ETCD, props);
    return new Operation('upgrade-etcd', (of) => {
      if (of.platform === 'etcd') return of.runbooks.upgradeEtcd(given);
      if (of.platform !== 'kubeadm') return undefined;
      return of.runbooks._cluster.hasEtcd
        ? refusal(OPERATIONS.notServed, 'kubeadm brings etcd together with Kubernetes', 'upgrade-kubernetes')
        : notOnMasters('upgrade-etcd');
    });
  }

  /**
   * Tells the API servers of a kubeadm cluster that the external etcd has other members, one at a time. The new ones serve
   * before, and the old ones leave after it.
   *
   * @throws KV12xx for invalid props.
   */
  public static changeEtcdServers(props: ChangeEtcdServersProps): Operation {
    const given = checkedProps('', CHANGE_SERVERS, props);
    return new Operation('change-etcd-servers', (of) =>
      of.platform === 'kubeadm' ? of.runbooks.changeEtcdServers(given) : undefined,
    );
  }

  /** Boots the masters again, one by one. */
  public static restartMasters(): Operation {
    return new Operation('restart-masters', ({ runbooks }) => runbooks.restartMasters());
  }

  /** Renews the certificates of the control plane. Deckhouse does it by itself: there it is for those that have ended. */
  public static renewCertificates(): Operation {
    return new Operation('renew-certificates', (of) =>
      of.platform === 'etcd' ? undefined : of.runbooks.renewCertificates(),
    );
  }

  /** Lets an etcd take writes again that has run out of space. */
  public static freeSpace(): Operation {
    return new Operation('free-space', ({ runbooks }) => runbooks.freeSpace());
  }

  /** Makes a snapshot now, proves it, and copies it to the machine of the operator. */
  public static backUp(): Operation {
    return new Operation('back-up', ({ runbooks }) => runbooks.backUp());
  }

  /** Saves the data of the etcd arbiter after both masters were lost permanently. For Deckhouse clusters that have one. */
  public static backUpArbiter(): Operation {
    return new Operation('back-up-arbiter', (of) =>
      of.platform === 'deckhouse' ? of.runbooks.backUpArbiter() : undefined,
    );
  }

  /** Takes the whole cluster back to a snapshot. */
  public static restoreCluster(): Operation {
    return new Operation('restore-cluster', ({ runbooks }) => runbooks.restoreCluster());
  }

  /** Brings the cluster back after the majority of its masters was lost. */
  public static recoverQuorum(): Operation {
    return new Operation('recover-quorum', ({ runbooks }) => runbooks.recoverQuorum());
  }

  /** Starts an API server that does not start since its audit policy was changed; on Deckhouse, also another flag. */
  public static repairApiServer(): Operation {
    return new Operation('repair-api-server', (of) =>
      of.platform === 'etcd' ? undefined : of.runbooks.repairApiServer(),
    );
  }

  /** Brings single objects back from a snapshot, while the cluster runs. */
  public static restoreObjects(): Operation {
    return new Operation('restore-objects', (of) =>
      of.platform === 'etcd' ? undefined : of.runbooks.restoreObjects(),
    );
  }

  private constructor(
    /** Its name, and that of its files: `replace-master`. */
    public readonly name: string,
    private readonly make: (of: RunbooksOfShape, shape: ClusterShape) => Made,
  ) {}

  /**
   * The steps for a cluster, proven against a model of it, or the reason why there are none, with the safe way.
   *
   * @param observed What is known of its state. Default: nothing, and the script finds out.
   */
  public plan(shape: ClusterShape, observed: Observed = {}): Plan | Refusal {
    return this.make(shape._runbooks(observed), shape) ?? this.notServed(shape);
  }

  private notServed({ deckhouse }: ClusterShape): Refusal {
    if (deckhouse !== undefined) return notServedByDeckhouse(this.name, deckhouse.machines, deckhouse.arbiter);
    return refusal(OPERATIONS.notServed, `an external etcd has no ${this.name}`, 'it is for kubeadm clusters');
  }
}

/** Each platform changes its masters in its own way, and serves some of the props. */
function scaled(of: RunbooksOfShape, props: ScaleMastersProps): Plan | Refusal {
  const { to, arbiter, former = 'removed' } = props;
  if (of.platform === 'deckhouse') return of.runbooks.scaleMasters(props);
  const cluster = of.runbooks._cluster;
  if (cluster.arbiter !== undefined) return notServedByDeckhouse('scale-masters', 'cloud', cluster.arbiter);
  const hosts = hostsOf(cluster, arbiter === undefined ? to : [...to, arbiter]);
  if (isRefusal(hosts)) return hosts;
  if (arbiter !== undefined) {
    if (former === 'workers') {
      return refusal(OPERATIONS.notServed, 'beside an arbiter no master becomes a worker', 'let them be removed');
    }
    return noArbiterHere(
      of.platform === 'cloud' ? 'this cluster gets no arbiter by a runbook' : 'only Deckhouse has an arbiter',
    );
  }
  if (of.platform === 'kubeadm') return of.runbooks.scaleMasters({ to, former });
  if (former === 'removed') return of.runbooks.scaleMasters({ to });
  if (of.platform === 'cloud') {
    const instead = 'let them be removed, and add nodes to another group';
    return refusal(OPERATIONS.notServed, 'dhctl makes no worker of a master', instead);
  }
  const wrong = refusalOfMasters(cluster, hosts, without(hosts, cluster.masters), without(cluster.masters, hosts));
  const instead = 'take the members away: former is removed';
  return wrong ?? refusal(OPERATIONS.notServed, 'an external etcd has no workers', instead);
}
