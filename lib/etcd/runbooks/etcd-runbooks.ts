import { PLAIN_PATH_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { list, object, optional, required, text as textField } from '../../core/schema/schema';
import type { RunbookHost } from '../../runbooks/host';
import { HOST_OR_NAME, resolveHosts } from '../../runbooks/masters-to';
import type { Observed } from '../../runbooks/observed';
import type { Plan } from '../../runbooks/plan';
import { backUpNow } from '../../runbooks/procedures/back-up';
import { freeSpace } from '../../runbooks/procedures/free-space';
import { ONE_MASTER_NOW, recoverQuorum } from '../../runbooks/procedures/recover-quorum';
import { removeEtcdMember } from '../../runbooks/procedures/remove-etcd-member';
import { restartMasters } from '../../runbooks/procedures/restart-masters';
import { restoreCluster } from '../../runbooks/procedures/restore-cluster';
import type { Refusal } from '../../runbooks/refusal';
import { isRefusal } from '../../runbooks/refusal';
import { Runbooks } from '../../runbooks/runbooks';
import { fence } from '../../runbooks/steps/recovery';
import { checkMemberHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import type { EtcdVersion } from '../version';
import { VERSION } from '../version';
import { checkApiServersStopped, rebuildMasters, replaceMaster, scaleMasters } from './change-masters';
import type { EtcdRunbooksProps } from './cluster';
import { EtcdRunbookCluster } from './cluster';
import { upgradeEtcd } from './upgrade-etcd';

/** Props of `EtcdRunbooks.scaleMasters`. */
export interface EtcdScaleMastersProps {
  /** The member hosts after the change: the names of existing hosts, and the names and addresses of new ones. */
  readonly to: readonly (string | RunbookHost)[];
}

/** Props of `EtcdRunbooks.upgradeEtcd`. */
export interface UpgradeEtcdProps {
  /** The target version: the next minor version, or a later patch release of the same one. */
  readonly to: EtcdVersion;
  /**
   * The folder on the hosts that holds etcd, etcdctl and etcdutl, for example `/opt/bin`. The runbook copies the new
   * binaries there, from a folder that the operator names: `--programs DIR`.
   *
   * @default - the operator installs them from packages or an image, and the runbook waits for that
   */
  readonly programs?: string;
}

const SCALE = object<EtcdScaleMastersProps>({ to: required(list(HOST_OR_NAME)) });
const LOST = object<{ readonly dead?: string }>({ dead: optional(textField(SUBDOMAIN_PATTERN)) });

/** The schema of `UpgradeEtcdProps`. */
export const UPGRADE_ETCD = object<UpgradeEtcdProps>({
  to: required(VERSION),
  programs: optional(textField(PLAIN_PATH_PATTERN)),
});

/**
 * The runbooks of an etcd on separate machines, run by systemd. Each method returns a plan, or the reason why there is
 * none. The machines are called masters, as in the runbooks of other clusters.
 */
export class EtcdRunbooks extends Runbooks {
  /** @internal */
  declare public readonly _cluster: EtcdRunbookCluster;

  /**
   * @param props The cluster.
   * @param observed Its known state. Default: unknown, and the scripts check it.
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for an invalid number of members.
   */
  public constructor(props: EtcdRunbooksProps, observed: Observed = {}) {
    super(new EtcdRunbookCluster(props), observed);
  }

  /** Changes which hosts run members. Adds the new ones first, then removes the others, one at a time. */
  public scaleMasters(props: EtcdScaleMastersProps): Plan | Refusal {
    const members = resolveHosts(this._cluster, checkProps('', SCALE, props).to);
    return this._plan(isRefusal(members) ? members : scaleMasters(this._cluster, members));
  }

  /**
   * Replaces a permanently lost member with a machine of the same name.
   *
   * @param dead The name of its host. Default: it is named when the script is run, `--dead etcd-2`.
   */
  public replaceMaster(dead?: string): Plan | Refusal {
    return this._plan(replaceMaster(this._cluster, checkProps('', LOST, { dead }).dead));
  }

  /** Replaces the machines of all members, one at a time, for a new operating system image or new hardware. */
  public rebuildMasters(): Plan | Refusal {
    return this._plan(rebuildMasters(this._cluster));
  }

  /** Upgrades etcd to the next version, one member at a time, the leader last. */
  public upgradeEtcd(props: UpgradeEtcdProps): Plan | Refusal {
    const { to, programs } = checkProps('', UPGRADE_ETCD, props);
    return this._plan(upgradeEtcd(this._cluster, to, programs));
  }

  /** Reboots the machines, one at a time. */
  public restartMasters(): Plan | Refusal {
    const notFor = text('If a master is lost, use `replace-master`.');
    return this._plan(restartMasters(this._cluster, (host) => checkMemberHealth(this._cluster, host), notFor));
  }

  /** Frees space in a full etcd, so that it accepts writes again. */
  public freeSpace(): Plan | Refusal {
    return this._plan(freeSpace(this._cluster));
  }

  /** Removes an etcd member that is not in the plan. Its ID is given when the script is run: `--id 8e9e05c52164694d`. */
  public removeEtcdMember(): Plan | Refusal {
    return this._plan(removeEtcdMember(this._cluster));
  }

  /** Takes a snapshot now, verifies it, and copies it to the operator's machine. */
  public backUp(): Plan | Refusal {
    return this._plan(backUpNow(this._cluster));
  }

  /** Restores the whole etcd cluster from a snapshot. */
  public restoreCluster(): Plan | Refusal {
    const cluster = this._cluster;
    const beforeStop = cluster.etcd.bumpsRevision ? [] : [checkApiServersStopped(cluster)];
    const procedure = restoreCluster(cluster, (host) => checkMemberHealth(cluster, host), { beforeStop });
    const afterwards = text('Start the API servers again. Restart any that kept running: its cache is stale. {more}', {
      more: procedure.afterwards!,
    });
    return this._plan(beforeStop.length === 0 ? procedure : { ...procedure, afterwards });
  }

  /** Recovers etcd after the majority of its members was lost. */
  public recoverQuorum(): Plan | Refusal {
    return this._plan(
      recoverQuorum(this._cluster, {
        renewal: 'Renew the certificates the same way you issued them',
        fence: fence(this._cluster),
        afterwards: ONE_MASTER_NOW,
      }),
    );
  }

  /** @internal */
  protected override _common(): readonly (Plan | Refusal)[] {
    return [
      ...[this.replaceMaster(), this.recoverQuorum(), this.restoreCluster(), this.backUp()],
      ...[this.restartMasters(), this.rebuildMasters(), this.freeSpace()],
      this.removeEtcdMember(),
    ];
  }
}
