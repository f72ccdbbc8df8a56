import { PLAIN_PATH_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkedProps } from '../../core/schema/props';
import { list, object, oneOf, optional, required, text as textField } from '../../core/schema/schema';
import { OPERATIONS } from '../../runbooks/codes';
import type { RunbookHost } from '../../runbooks/host';
import { HOST } from '../../runbooks/host';
import { HOST_OR_NAME, hostsOf } from '../../runbooks/masters-to';
import type { Observed } from '../../runbooks/observed';
import type { Plan } from '../../runbooks/plan';
import type { Procedure } from '../../runbooks/procedure';
import { backUpNow } from '../../runbooks/procedures/back-up';
import { freeSpace } from '../../runbooks/procedures/free-space';
import { ONE_MASTER_NOW, recoverQuorum } from '../../runbooks/procedures/recover-quorum';
import { restartMasters } from '../../runbooks/procedures/restart-masters';
import { restoreCluster } from '../../runbooks/procedures/restore-cluster';
import { restoreObjects } from '../../runbooks/procedures/restore-objects';
import type { Refusal } from '../../runbooks/refusal';
import { isRefusal, refusal } from '../../runbooks/refusal';
import { Runbooks } from '../../runbooks/runbooks';
import { startControlPlane } from '../../runbooks/steps/processes';
import { fence } from '../../runbooks/steps/recovery';
import { masterWorks } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import { changeEtcdServers } from './change-etcd-servers';
import type { KubeadmRunbooksProps } from './cluster';
import { ETCD_SERVERS, KubeadmRunbookCluster } from './cluster';
import { rebuildMasters } from './masters/rebuild-masters';
import { replaceMaster } from './masters/replace-master';
import { scaleMasters } from './masters/scale-masters';
import { updateMasters } from './masters/update-masters';
import { moveHosts } from './move-hosts';
import type { ReconfigureControlPlaneProps } from './reconfigure-control-plane';
import { RECONFIGURE, reconfigureControlPlane } from './reconfigure-control-plane';
import { removeNodes } from './remove-nodes';
import { renewCertificates } from './renew-certificates';
import { repairApiServer } from './repair-api-server';
import { repairHost } from './repair-host';
import type { RotateEncryptionKeyProps } from './rotate-encryption-key';
import { ROTATE, rotateEncryptionKey, withKeyOfSnapshot } from './rotate-encryption-key';
import { withInstaller } from './steps/installer-steps';
import { withoutMembers } from './steps/masters-alone';
import { renewKubelets } from './steps/renew-kubelets';
import { upgradeKubernetes } from './upgrade-kubernetes';

/** Props of `KubeadmRunbooks.scaleMasters`. */
export interface KubeadmScaleMastersProps {
  /** The masters at the end: names of hosts that the cluster has, and names with addresses of new ones. */
  readonly to: readonly (string | RunbookHost)[];
  /**
   * The fate of masters that are no longer needed: `removed` from the cluster, or `workers`.
   *
   * @default 'removed'
   */
  readonly former?: 'removed' | 'workers';
}

/** Props of `KubeadmRunbooks.moveHosts`. */
export interface MoveHostsProps {
  /** The hosts that move, with their new addresses. */
  readonly to: readonly RunbookHost[];
}

/** Props of `KubeadmRunbooks.removeNodes`. */
export interface KubeadmRemoveNodesProps {
  /**
   * The names of the workers that leave.
   *
   * @default - one is named when the script is run: `--node worker-2`
   */
  readonly nodes?: readonly string[];
}

/** Props of `KubeadmRunbooks.upgradeKubernetes`. */
export interface UpgradeKubernetesProps {
  /** The version to come, for example `1.35.1`: the next minor version, or a later patch level of the same one. */
  readonly to: string;
  /**
   * The folder on the hosts that holds kubeadm and the kubelet, for example `/opt/bin`. The runbook copies the new ones there, from a
   * folder that the operator names: `--programs DIR`.
   *
   * @default - the operator installs them, by packages or an image, and the runbook waits for it
   */
  readonly programs?: string;
  /**
   * The folder on the hosts with patches for the files that kubeadm writes.
   *
   * @default - there are none
   */
  readonly patches?: string;
  /**
   * Checks of kubeadm whose errors do not count, for example `SystemVerification` on hosts with cgroup v1.
   *
   * @default - every error counts
   */
  readonly ignorePreflightErrors?: readonly string[];
}

/** Props of `KubeadmRunbooks.changeEtcdServers`. */
export interface ChangeEtcdServersProps {
  /** The URLs of the members at the end, as `--etcd-servers` of the API servers is to have them. */
  readonly to: readonly string[];
}

const SCALE = object<KubeadmScaleMastersProps>({
  to: required(list(HOST_OR_NAME)),
  former: optional(oneOf(['removed', 'workers'])),
});

/** The table of `MoveHostsProps`. */
export const MOVE = object<MoveHostsProps>({ to: required(list(HOST, { minItems: 1 })) });

const REMOVE = object<KubeadmRemoveNodesProps>({
  nodes: optional(list(textField(SUBDOMAIN_PATTERN), { minItems: 1, unique: true })),
});

/** The table of `UpgradeKubernetesProps`. */
export const UPGRADE_KUBERNETES = object<UpgradeKubernetesProps>({
  to: required(
    textField({ pattern: /^1\.\d{2}\.\d{1,3}$/, form: 'a version with its patch level, for example 1.35.1' }),
  ),
  programs: optional(textField(PLAIN_PATH_PATTERN)),
  patches: optional(textField(PLAIN_PATH_PATTERN)),
  ignorePreflightErrors: optional(
    list(textField({ pattern: /^[A-Za-z0-9-]+$/, form: 'the name of a check of kubeadm' })),
  ),
});

/** The table of `ChangeEtcdServersProps`. */
export const CHANGE_SERVERS = object<ChangeEtcdServersProps>({ to: required(ETCD_SERVERS) });

const LOST = object<{ readonly dead?: string }>({ dead: optional(textField(SUBDOMAIN_PATTERN)) });

/**
 * The runbooks of a kubeadm cluster, made by the library or by hand. Each method gives a plan, or the reason why there is none.
 *
 * @throws KV12xx for invalid props, also of the methods.
 */
export class KubeadmRunbooks extends Runbooks {
  /** @internal */
  declare public readonly _cluster: KubeadmRunbookCluster;

  /**
   * @param props The cluster.
   * @param observed What is known of its state. Default: nothing, and the scripts find out.
   * @throws KV12xx for invalid props, KV8001 for hosts that occur twice, KV8002 for a number of masters that etcd cannot have.
   */
  public constructor(props: KubeadmRunbooksProps, observed: Observed = {}) {
    super(new KubeadmRunbookCluster(props), observed);
  }

  /** Changes which hosts are masters: adds new ones first, then takes others away, one at a time. */
  public scaleMasters(props: KubeadmScaleMastersProps): Plan | Refusal {
    const { to, former = 'removed' } = checkedProps('', SCALE, props);
    const masters = hostsOf(this._cluster, to);
    return this._plan(isRefusal(masters) ? masters : scaleMasters(this._cluster, masters, former));
  }

  /**
   * Replaces a master that is lost permanently, also the first one, by a machine with the same name.
   *
   * @param dead Its name. Default: it is named when the script is run, `--dead master-2`.
   */
  public replaceMaster(dead?: string): Plan | Refusal {
    return this._plan(replaceMaster(this._cluster, checkedProps('', LOST, { dead }).dead));
  }

  /** Gives all masters new machines, one by one: with another image of their operating system, or other hardware. */
  public rebuildMasters(): Plan | Refusal {
    return this._plan(rebuildMasters(this._cluster));
  }

  /** Gives hosts that work new machines at other addresses, for example in another zone, one at a time. */
  public moveHosts(props: MoveHostsProps): Plan | Refusal {
    return this._plan(moveHosts(this._cluster, checkedProps('', MOVE, props).to));
  }

  /** Takes workers out of the cluster, one at a time. Their machines stay. */
  public removeNodes(props: KubeadmRemoveNodesProps = {}): Plan | Refusal {
    return this._plan(removeNodes(this._cluster, checkedProps('', REMOVE, props).nodes));
  }

  /** Takes the cluster to the next version of Kubernetes: the control planes one at a time, then the kubelets. */
  public upgradeKubernetes(props: UpgradeKubernetesProps): Plan | Refusal {
    const { to, programs, patches, ignorePreflightErrors = [] } = checkedProps('', UPGRADE_KUBERNETES, props);
    const ignored =
      ignorePreflightErrors.length === 0 ? '' : ` --ignore-preflight-errors=${ignorePreflightErrors.join()}`;
    const flags = `${patches === undefined ? '' : ` --patches=${patches}`}${ignored}`;
    return this._plan(upgradeKubernetes(this._cluster, { version: to, folder: programs, flags }));
  }

  /** Gives the control plane other settings: flags of its components, and the audit policy. */
  public reconfigureControlPlane(props: ReconfigureControlPlaneProps): Plan | Refusal {
    return this._plan(reconfigureControlPlane(this._cluster, checkedProps('', RECONFIGURE, props)));
  }

  /**
   * Tells the API servers that their external etcd has other members, one at a time. The new ones serve before, and the old ones
   * leave after it.
   */
  public changeEtcdServers(props: ChangeEtcdServersProps): Plan | Refusal {
    return this._plan(changeEtcdServers(this._cluster, checkedProps('', CHANGE_SERVERS, props).to));
  }

  /** Replaces the key that encrypts Secrets, on masters of the class `Kubeadm`. */
  public rotateEncryptionKey(props: RotateEncryptionKeyProps): Plan | Refusal {
    return this._plan(rotateEncryptionKey(this._cluster, checkedProps('', ROTATE, props).to));
  }

  /** Updates Flatcar or Fedora CoreOS on the masters, one by one, and keeps them from rebooting by themselves. */
  public updateMasters(): Plan | Refusal {
    return this._plan(updateMasters(this._cluster));
  }

  /** Boots the masters again, one by one. */
  public restartMasters(): Plan | Refusal {
    const notFor = text('While a master is lost: `replace-master`.');
    return this._plan(restartMasters(this._cluster, (host) => masterWorks(this._cluster, host), notFor));
  }

  /** Renews the certificates of the control plane. */
  public renewCertificates(): Plan | Refusal {
    return this._plan(renewCertificates(this._cluster));
  }

  /** Gives kubelets a new certificate after theirs has expired. */
  public renewKubelets(): Plan | Refusal {
    return this._plan(renewKubelets(this._cluster));
  }

  /** Starts an API server that does not start since its audit policy was changed. */
  public repairApiServer(): Plan | Refusal {
    return this._plan(repairApiServer(this._cluster));
  }

  /** Puts broken files of a host back as planned. */
  public repairHost(): Plan | Refusal {
    return this._plan(repairHost(this._cluster));
  }

  /** Brings single objects back from a snapshot, while the cluster runs. */
  public restoreObjects(): Plan | Refusal {
    if (this._cluster.hasEtcd) return this._plan(restoreObjects(this._cluster));
    const instead = 'read them out of a snapshot with EtcdRestorePod';
    return refusal(OPERATIONS.notServed, 'the masters have no programs of etcd that could serve a snapshot', instead);
  }

  /** Lets an etcd take writes again that has run out of space. */
  public freeSpace(): Plan | Refusal {
    return this.ofEtcd('free-space', () => freeSpace(this._cluster));
  }

  /** Makes a snapshot now, proves it, and copies it to the machine of the operator. */
  public backUp(): Plan | Refusal {
    return this.ofEtcd('back-up', () => backUpNow(this._cluster));
  }

  /** Takes the whole cluster back to a snapshot. */
  public restoreCluster(): Plan | Refusal {
    return this.ofEtcd('restore-cluster', () =>
      withKeyOfSnapshot(
        this._cluster,
        restoreCluster(this._cluster, (host) => masterWorks(this._cluster, host)),
      ),
    );
  }

  /** Brings the cluster back after the majority of its masters was lost. */
  public recoverQuorum(): Plan | Refusal {
    return this.ofEtcd('recover-quorum', () =>
      recoverQuorum(this._cluster, {
        renewal: 'renew-certificates.sh renews them',
        fence: fence(this._cluster),
        startApi: startControlPlane(['$survivor']),
        afterwards: ONE_MASTER_NOW,
      }),
    );
  }

  /** @internal */
  protected override _common(): readonly (Plan | Refusal)[] {
    return [
      ...[this.replaceMaster(), this.recoverQuorum(), this.restoreCluster(), this.restoreObjects(), this.backUp()],
      ...[this.restartMasters(), this.rebuildMasters(), this.renewCertificates(), this.freeSpace()],
      ...[this.renewKubelets(), this.repairApiServer(), this.repairHost()],
      ...(this._cluster.updatesByRunbook ? [this.updateMasters()] : []),
    ];
  }

  /** @internal */
  public override _plan(procedure: Procedure | Refusal): Plan | Refusal {
    if (isRefusal(procedure)) return super._plan(procedure);
    const steps = this._cluster.hasEtcd ? procedure.steps : withoutMembers(this._cluster, procedure.steps);
    return super._plan(withInstaller(this._cluster, { ...procedure, steps }));
  }

  /** An operation on the etcd members. Masters whose etcd runs elsewhere leave it to the runbooks of that etcd. */
  private ofEtcd(name: string, procedure: () => Procedure | Refusal): Plan | Refusal {
    return this._cluster.hasEtcd ? this._plan(procedure()) : notOnMasters(name);
  }
}

/** The refusal of an operation on members that the masters do not have. */
export function notOnMasters(name: string): Refusal {
  const instead = `${name} of the etcd itself, whose shape is ClusterShape.externalEtcd`;
  return refusal(OPERATIONS.notServed, 'the masters carry no etcd members', instead);
}
