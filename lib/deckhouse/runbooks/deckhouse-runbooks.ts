import { checkProps } from '../../core/schema/props';
import { object, oneOf, optional, required, text as textField } from '../../core/schema/schema';
import type { Observed } from '../../runbooks/observed';
import type { Plan } from '../../runbooks/plan';
import { backUpNow } from '../../runbooks/procedures/back-up';
import { freeSpace } from '../../runbooks/procedures/free-space';
import { recoverQuorum } from '../../runbooks/procedures/recover-quorum';
import { removeEtcdMember } from '../../runbooks/procedures/remove-etcd-member';
import { restartMasters } from '../../runbooks/procedures/restart-masters';
import { restoreObjects } from '../../runbooks/procedures/restore-objects';
import type { Refusal } from '../../runbooks/refusal';
import { Runbooks } from '../../runbooks/runbooks';
import { OTHERS_ARE_GONE } from '../../runbooks/steps/recovery';
import { text } from '../../runbooks/text';
import { pauseConverger } from './cloud/converger';
import type { DeckhouseRunbookCluster } from './cluster';
import { renewCertificates } from './renew-certificates';
import { repairApiServer } from './repair-api-server';
import { checkHostHealth } from './steps/checks';
import { letGoOfOthers } from './steps/lost-machines';
import { resumeFencing, withFencingPaused } from './steps/node-fencing';
import { fenceMasters, notArbiter, oneMasterNow, startApi } from './steps/recovery';
import { upgradeDeckhouse } from './upgrade-deckhouse';

/** Props of `upgradeDeckhouse`. */
export interface UpgradeDeckhouseProps {
  /** The target release, for example `1.77`: the next one. */
  readonly to: string;
  /**
   * The oldest Kubernetes version that the target release supports, for example `1.32`.
   *
   * @default - only Deckhouse itself checks the node versions
   */
  readonly oldestKubernetes?: string;
  /**
   * The Kubernetes version to which the new release upgrades the nodes, for example `1.34`. The runbook waits for it.
   *
   * @default - the version stays
   */
  readonly kubernetes?: string;
  /**
   * `LTS` for a cluster on that release channel, which upgrades by up to ten minor releases at once.
   *
   * @default - any other channel: one minor release at a time
   */
  readonly channel?: 'LTS';
}

const MINOR = { pattern: /^1\.\d{2,3}$/, form: 'a minor version, for example 1.77' };

export const UPGRADE_DECKHOUSE = object<UpgradeDeckhouseProps>({
  to: required(textField(MINOR)),
  oldestKubernetes: optional(textField(MINOR)),
  kubernetes: optional(textField(MINOR)),
  channel: optional(oneOf(['LTS'])),
});

/** The runbooks that every Deckhouse cluster has, wherever its machines come from. */
export abstract class DeckhouseRunbooks extends Runbooks {
  /** @internal */
  declare public readonly _cluster: DeckhouseRunbookCluster;

  /** @internal */
  protected constructor(cluster: DeckhouseRunbookCluster, observed: Observed) {
    super(cluster, observed);
  }

  /** Upgrades the cluster to the next Deckhouse release. */
  public upgradeDeckhouse(props: UpgradeDeckhouseProps): Plan | Refusal {
    const { to, oldestKubernetes, channel, kubernetes } = checkProps('', UPGRADE_DECKHOUSE, props);
    return this._plan(upgradeDeckhouse(this._cluster, to, oldestKubernetes, channel, kubernetes));
  }

  /** Reboots the masters one at a time. */
  public restartMasters(): Plan | Refusal {
    const notFor = text('If a master is lost, bring it back first.');
    const procedure = restartMasters(this._cluster, (host) => checkHostHealth(this._cluster, host), notFor);
    const [only, another] = this._cluster.mastersWithApi;
    if (another !== undefined) return this._plan(procedure);
    const steps = procedure.steps.map((step) => (step.kind === 'reboot' ? withFencingPaused(step) : step));
    return this._plan({ ...procedure, steps: [...steps, resumeFencing(only!)] });
  }

  /** Renews expired certificates, which Deckhouse can no longer renew. */
  public renewCertificates(): Plan | Refusal {
    return this._plan(renewCertificates(this._cluster));
  }

  /** Repairs an API server that fails to start because of its audit policy or another flag. */
  public repairApiServer(): Plan | Refusal {
    return this._plan(repairApiServer(this._cluster));
  }

  /** Makes etcd accept writes again after it has run out of space. */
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

  /** Restores individual objects from a snapshot while the cluster runs. */
  public restoreObjects(): Plan | Refusal {
    return this._plan(restoreObjects(this._cluster));
  }

  /** Recovers the cluster after it has lost the majority of its masters. */
  public recoverQuorum(): Plan | Refusal {
    const notWithIt = notArbiter(this._cluster);
    return this._plan(
      recoverQuorum(this._cluster, {
        renewal: 'Run $(runbook_command renew-certificates)',
        opening: OTHERS_ARE_GONE,
        ...(notWithIt === undefined ? {} : { notWithIt }),
        fence: fenceMasters(this._cluster),
        startApi: startApi(['$survivor']),
        more: [
          ...letGoOfOthers(this._cluster, { name: '$survivor', address: '' }),
          // In a cloud, the automatic converge would recreate the other masters before the operator has checked.
          ...(this._cluster.parts.itself === undefined ? [] : [pauseConverger()]),
          resumeFencing('$survivor'),
        ],
        afterwards: oneMasterNow(this._cluster),
      }),
    );
  }
}
