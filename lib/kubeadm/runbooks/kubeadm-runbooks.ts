import { PLAIN_PATH_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { integer, list, object, oneOf, optional, required, text as textField } from '../../core/schema/schema';
import { OPERATIONS } from '../../runbooks/codes';
import type { RunbookHost } from '../../runbooks/host';
import { HOST } from '../../runbooks/host';
import { HOST_OR_NAME, resolveHosts } from '../../runbooks/masters-to';
import type { Observed } from '../../runbooks/observed';
import type { Plan } from '../../runbooks/plan';
import type { Procedure } from '../../runbooks/procedure';
import { backUpNow } from '../../runbooks/procedures/back-up';
import { freeSpace } from '../../runbooks/procedures/free-space';
import { ONE_MASTER_NOW, recoverQuorum } from '../../runbooks/procedures/recover-quorum';
import { removeEtcdMember } from '../../runbooks/procedures/remove-etcd-member';
import { restartMasters } from '../../runbooks/procedures/restart-masters';
import { restoreCluster } from '../../runbooks/procedures/restore-cluster';
import { restoreObjects } from '../../runbooks/procedures/restore-objects';
import type { Refusal } from '../../runbooks/refusal';
import { createRejection, isRefusal } from '../../runbooks/refusal';
import { Runbooks } from '../../runbooks/runbooks';
import { startControlPlane } from '../../runbooks/steps/processes';
import { fence } from '../../runbooks/steps/recovery';
import { checkMasterHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import { deliverCa } from './authorities/deliver-ca';
import { changeEtcdServers } from './change-etcd-servers';
import type { KubeadmRunbooksProps } from './cluster';
import { CLUSTER_CONFIGURATION, ETCD_SERVERS, KubeadmRunbookCluster } from './cluster';
import type { RotateEncryptionKeyProps } from './encryption/rotate-encryption-key';
import { ROTATE, rotateEncryptionKey } from './encryption/rotate-encryption-key';
import { withSnapshotKeys } from './encryption/snapshot-keys';
import { withRecord } from './host-state/compare';
import { rebuildMasters, replaceMaster, scaleMasters } from './masters/change-masters';
import { moveHosts } from './move-hosts';
import { PREFLIGHT_CHECKS } from './node-registration';
import type { ReconfigureControlPlaneProps } from './reconfigure-control-plane';
import { RECONFIGURE, reconfigureControlPlane } from './reconfigure-control-plane';
import { removeNodes } from './remove-nodes';
import { renewCertificates } from './renew-certificates';
import { repairApiServer } from './repairs/repair-api-server';
import { repairHost } from './repairs/repair-host';
import { restoreAddon } from './repairs/restore-addon';
import { restoreAdminAccess } from './repairs/restore-admin-access';
import { saveSettings } from './save-settings';
import type { InstalledControlPlane } from './settings/accepted';
import { withAcceptedSettings } from './steps/accepted-settings';
import { withHostChanges } from './steps/host-files';
import { withInstaller } from './steps/installer-steps';
import { withEditsConfirmed } from './steps/manual-edits';
import { withoutMembers } from './steps/masters-alone';
import type { NewFile } from './steps/new-files';
import { renewKubelets } from './steps/renew-kubelets';
import { resetPodSubnets, verifyRestoredData } from './steps/restored-data';
import { updateHosts } from './updates/update-hosts';
import { updateMasters } from './updates/update-masters';
import { upgradeKubernetes } from './upgrade/upgrade-kubernetes';

/** Props of `KubeadmRunbooks.scaleMasters`. */
export interface KubeadmScaleMastersProps {
  /** The final masters: names of existing hosts, and names with addresses of new ones. */
  readonly to: readonly (string | RunbookHost)[];
  /**
   * What happens to masters that are no longer needed: they are `removed` from the cluster, or become `workers`.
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
   * The names of the workers to remove.
   *
   * @default - one is given when the script is run: `--node worker-2`
   */
  readonly nodes?: readonly string[];
}

/** Props of `KubeadmRunbooks.upgradeKubernetes`. */
export interface UpgradeKubernetesProps {
  /** The target version, for example `1.35.1`: the next minor version, or a later patch level of the same one. */
  readonly to: string;
  /**
   * The folder on the hosts that holds kubeadm and the kubelet, for example `/opt/bin`. The runbook copies the new ones
   * there, from a folder that the operator passes: `--programs DIR`.
   *
   * @default - the operator installs them, from packages or an image, and the runbook waits for it
   */
  readonly programs?: string;
  /**
   * The folder on the hosts with patches for the files that kubeadm writes.
   *
   * @default - `patches` of the cluster
   */
  readonly patches?: string;
  /**
   * kubeadm preflight checks whose errors are ignored, for example `SystemVerification` on hosts with cgroup v1.
   *
   * @default - no error is ignored
   */
  readonly ignorePreflightErrors?: readonly string[];
  /**
   * How many workers are drained and upgraded at the same time.
   *
   * @default 1
   */
  readonly maxUnavailable?: number;
  /**
   * A `ClusterConfiguration` with the manual edits that the masters run, as YAML. It is first saved in kubeadm-config.
   *
   * @default - kubeadm-config stays as it is
   */
  readonly configuration?: string;
}

/** Props of `KubeadmRunbooks.changeEtcdServers`. */
export interface ChangeEtcdServersProps {
  /** The URLs of the final members, for the API servers' `--etcd-servers`. */
  readonly to: readonly string[];
}

const SCALE = object<KubeadmScaleMastersProps>({
  to: required(list(HOST_OR_NAME)),
  former: optional(oneOf(['removed', 'workers'])),
});

/** The schema of `MoveHostsProps`. */
export const MOVE = object<MoveHostsProps>({ to: required(list(HOST, { minItems: 1 })) });

const REMOVE = object<KubeadmRemoveNodesProps>({
  nodes: optional(list(textField(SUBDOMAIN_PATTERN), { minItems: 1, unique: true })),
});

/** The schema of `UpgradeKubernetesProps`. */
export const UPGRADE_KUBERNETES = object<UpgradeKubernetesProps>({
  to: required(
    textField({ pattern: /^1\.\d{2}\.\d{1,3}$/, form: 'a version with its patch level, for example 1.35.1' }),
  ),
  programs: optional(textField(PLAIN_PATH_PATTERN)),
  patches: optional(textField(PLAIN_PATH_PATTERN)),
  ignorePreflightErrors: optional(PREFLIGHT_CHECKS),
  maxUnavailable: optional(integer({ min: 1, max: 1000, unit: 'workers' })),
  configuration: optional(CLUSTER_CONFIGURATION),
});

/** The schema of `ChangeEtcdServersProps`. */
export const CHANGE_SERVERS = object<ChangeEtcdServersProps>({ to: required(ETCD_SERVERS) });

const LOST = object<{ readonly dead?: string }>({ dead: optional(textField(SUBDOMAIN_PATTERN)) });

/**
 * The runbooks of a kubeadm cluster, created by the library or by hand. Each method returns a plan, or the reason why
 * there is none.
 *
 * @throws KV12xx for invalid props, including those of the methods.
 */
export class KubeadmRunbooks extends Runbooks {
  /** @internal */
  declare public readonly _cluster: KubeadmRunbookCluster;

  /**
   * @param props The cluster.
   * @param observed Its known state. Default: unknown, and the scripts detect it.
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for a number of masters that is invalid for
   * etcd.
   */
  public constructor(props: KubeadmRunbooksProps, observed?: Observed);
  /** @internal */
  public constructor(props: KubeadmRunbooksProps, observed: Observed, controlPlane: InstalledControlPlane);
  public constructor(props: KubeadmRunbooksProps, observed: Observed = {}, controlPlane?: InstalledControlPlane) {
    super(new KubeadmRunbookCluster(props, controlPlane), observed);
  }

  /** Changes the masters, one at a time: adds the new ones first, then removes the others. */
  public scaleMasters(props: KubeadmScaleMastersProps): Plan | Refusal {
    const { to, former = 'removed' } = checkProps('', SCALE, props);
    const masters = resolveHosts(this._cluster, to);
    return this._plan(isRefusal(masters) ? masters : scaleMasters(this._cluster, masters, former));
  }

  /**
   * Replaces a permanently lost master, including the first one, with a machine that has the same name.
   *
   * @param dead The lost master's name. Default: given when the script is run, `--dead master-2`.
   */
  public replaceMaster(dead?: string): Plan | Refusal {
    return this._plan(replaceMaster(this._cluster, checkProps('', LOST, { dead }).dead));
  }

  /** Recreates all master machines, one at a time, with a different OS image or hardware. */
  public rebuildMasters(): Plan | Refusal {
    return this._plan(rebuildMasters(this._cluster));
  }

  /** Moves healthy hosts to new machines at other addresses, for example in another zone, one at a time. */
  public moveHosts(props: MoveHostsProps): Plan | Refusal {
    return this._plan(moveHosts(this._cluster, checkProps('', MOVE, props).to));
  }

  /** Removes workers from the cluster, one at a time. Their machines are kept. */
  public removeNodes(props: KubeadmRemoveNodesProps = {}): Plan | Refusal {
    return this._plan(removeNodes(this._cluster, checkProps('', REMOVE, props).nodes));
  }

  /** Upgrades the cluster to the next Kubernetes version: the control planes one at a time, then the kubelets. */
  public upgradeKubernetes(props: UpgradeKubernetesProps): Plan | Refusal {
    const {
      to,
      programs,
      patches = this._cluster.patches,
      ignorePreflightErrors = [],
      maxUnavailable = 1,
      configuration,
    } = checkProps('', UPGRADE_KUBERNETES, props);
    const ignored =
      ignorePreflightErrors.length === 0 ? '' : ` --ignore-preflight-errors=${ignorePreflightErrors.join()}`;
    const flags = `${patches === undefined ? '' : ` --patches=${patches}`}${ignored}`;
    return this._plan(
      upgradeKubernetes(this._cluster, {
        version: to,
        folder: programs,
        flags,
        patches,
        maxUnavailable,
        configuration,
        controlPlane: this._cluster.controlPlane,
      }),
    );
  }

  /** Changes the control plane's settings: component flags and the audit policy. */
  public reconfigureControlPlane(props: ReconfigureControlPlaneProps): Plan | Refusal {
    return this._reconfigureWithFiles(props, []);
  }

  /** Saves the `configuration` that the masters already run in kubeadm-config, and restarts nothing. */
  public saveSettings(): Plan | Refusal {
    const { configuration } = this._cluster;
    return configuration === undefined
      ? createRejection(OPERATIONS.notServed, 'there are no settings to save', 'give them as `configuration`')
      : this._plan(saveSettings(this._cluster, configuration));
  }

  /**
   * Like `reconfigureControlPlane`, with the files of the API server.
   *
   * @internal
   */
  public _reconfigureWithFiles(props: ReconfigureControlPlaneProps, files: readonly NewFile[]): Plan | Refusal {
    const procedure = reconfigureControlPlane(this._cluster, checkProps('', RECONFIGURE, props), files);
    return this._plan(withHostChanges(this._cluster, procedure, this._cluster.controlPlane?.hostChanges));
  }

  /**
   * Updates the external etcd members in the API servers, one at a time. New members must be serving before it runs,
   * and old ones are removed afterwards.
   */
  public changeEtcdServers(props: ChangeEtcdServersProps): Plan | Refusal {
    return this._plan(changeEtcdServers(this._cluster, checkProps('', CHANGE_SERVERS, props).to));
  }

  /** Replaces the key that encrypts Secrets, on masters of the class `Kubeadm`. */
  public rotateEncryptionKey(props: RotateEncryptionKeyProps): Plan | Refusal {
    return this._plan(rotateEncryptionKey(this._cluster, checkProps('', ROTATE, props).to));
  }

  /** Drains, updates and reboots all nodes, as `hostUpdates` describes: first the workers, then the masters. */
  public updateHosts(): Plan | Refusal {
    const { hostUpdates } = this._cluster;
    return hostUpdates === undefined
      ? createRejection(OPERATIONS.notServed, 'it is not known how the hosts are updated', 'set `hostUpdates`')
      : this._plan(updateHosts(this._cluster, hostUpdates));
  }

  /** Updates Flatcar or Fedora CoreOS on the masters, one at a time, and disables their automatic reboots. */
  public updateMasters(): Plan | Refusal {
    return this._plan(updateMasters(this._cluster));
  }

  /** Reboots the masters one at a time. */
  public restartMasters(): Plan | Refusal {
    const notFor = text('If a master is lost, use `replace-master`.');
    return this._plan(restartMasters(this._cluster, (host) => checkMasterHealth(this._cluster, host), notFor));
  }

  /** Renews the certificates of the control plane. */
  public renewCertificates(): Plan | Refusal {
    return this._plan(renewCertificates(this._cluster));
  }

  /** Issues new certificates to kubelets whose certificates have expired. */
  public renewKubelets(): Plan | Refusal {
    return this._plan(renewKubelets(this._cluster));
  }

  /** Repairs an API server that fails to start after its audit policy was changed. */
  public repairApiServer(): Plan | Refusal {
    return this._plan(repairApiServer(this._cluster));
  }

  /** Restores a host's broken files to their planned content. */
  public repairHost(): Plan | Refusal {
    return this._plan(repairHost(this._cluster, this._cluster.controlPlane?.accepted));
  }

  /** Regains administrator access with the CA on the masters. */
  public restoreAdminAccess(): Plan | Refusal {
    return this._plan(restoreAdminAccess(this._cluster));
  }

  /** Restores CoreDNS, kube-proxy or the Pod network. */
  public restoreAddon(): Plan | Refusal {
    return this._plan(restoreAddon(this._cluster));
  }

  /** Restores individual objects from a snapshot while the cluster runs. */
  public restoreObjects(): Plan | Refusal {
    if (this._cluster.hasEtcd) return this._plan(restoreObjects(this._cluster));
    const instead = 'read the objects from a snapshot with EtcdRestorePod';
    return createRejection(OPERATIONS.notServed, 'the masters have no etcd binaries to serve a snapshot', instead);
  }

  /** Makes etcd accept writes again after it has run out of space. */
  public freeSpace(): Plan | Refusal {
    return this.ofEtcd('free-space', () => freeSpace(this._cluster));
  }

  /** Removes an etcd member that is not in the plan. Its ID is given when the script is run: `--id 8e9e05c52164694d`. */
  public removeEtcdMember(): Plan | Refusal {
    return this.ofEtcd('remove-etcd-member', () => removeEtcdMember(this._cluster));
  }

  /** Takes a snapshot now, verifies it, and copies it to the operator's machine. */
  public backUp(): Plan | Refusal {
    return this.ofEtcd('back-up', () => backUpNow(this._cluster));
  }

  /** Restores the whole cluster from a snapshot. */
  public restoreCluster(): Plan | Refusal {
    return this.ofEtcd('restore-cluster', () => {
      const cluster = this._cluster;
      const beforeApi = [verifyRestoredData(cluster), resetPodSubnets(cluster)];
      const restore = restoreCluster(cluster, (host) => checkMasterHealth(cluster, host), { beforeApi });
      return withSnapshotKeys(cluster, withAcceptedSettings(cluster, restore, this._cluster.controlPlane?.accepted));
    });
  }

  /** Recovers the cluster after it has lost the majority of its masters. */
  public recoverQuorum(): Plan | Refusal {
    return this.ofEtcd('recover-quorum', () =>
      recoverQuorum(this._cluster, {
        renewal: '$(runbook_command renew-certificates) renews them',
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
      this.removeEtcdMember(),
      ...[this.renewKubelets(), this.repairApiServer(), this.repairHost(), this.restoreAddon()],
      ...[this.restoreAdminAccess(), this.saveSettings(), this.updateHosts()],
      ...(this._cluster.controlPlane === undefined ? [] : [this._plan(deliverCa(this._cluster))]),
      ...(this._cluster.updatesByRunbook ? [this.updateMasters()] : []),
    ];
  }

  /** @internal */
  public override _plan(procedure: Procedure | Refusal): Plan | Refusal {
    if (isRefusal(procedure)) return super._plan(procedure);
    const guarded = withEditsConfirmed(this._cluster, procedure);
    const steps = this._cluster.hasEtcd ? guarded : withoutMembers(this._cluster, guarded);
    // The repair reads the record while it works, and updates it where needed.
    const recorded = procedure.name === 'repair-host' ? steps : steps.map(withRecord);
    return super._plan(withInstaller(this._cluster, { ...procedure, steps: recorded }));
  }

  /** Plans an operation on the etcd members. With an external etcd, that etcd's own runbooks do this instead. */
  private ofEtcd(name: string, procedure: () => Procedure | Refusal): Plan | Refusal {
    return this._cluster.hasEtcd ? this._plan(procedure()) : notOnMasters(name);
  }
}

/** The refusal for an etcd operation on masters that have no etcd members. */
export function notOnMasters(name: string): Refusal {
  const instead = `${name} of the etcd itself (described by ClusterShape.externalEtcd)`;
  return createRejection(OPERATIONS.notServed, 'etcd does not run on the masters', instead);
}
