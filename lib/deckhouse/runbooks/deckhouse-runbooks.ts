import { checkedProps } from '../../core/schema/props';
import { object, oneOf, optional, required, text as textField } from '../../core/schema/schema';
import type { Observed } from '../../runbooks/observed';
import type { Plan } from '../../runbooks/plan';
import { backUpNow } from '../../runbooks/procedures/back-up';
import { freeSpace } from '../../runbooks/procedures/free-space';
import { recoverQuorum } from '../../runbooks/procedures/recover-quorum';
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
import { hostWorks } from './steps/checks';
import { letGoOfOthers } from './steps/lost-machines';
import { resumeFencing, withFencingPaused } from './steps/node-fencing';
import { fenceMasters, notArbiter, oneMasterNow, startApi } from './steps/recovery';
import { upgradeDeckhouse } from './upgrade-deckhouse';

/** Props of `upgradeDeckhouse`. */
export interface UpgradeDeckhouseProps {
  /** The release to come, for example `1.77`: the next one. */
  readonly to: string;
  /**
   * The oldest Kubernetes that it runs, for example `1.32`.
   *
   * @default - only Deckhouse itself looks at the versions of the nodes
   */
  readonly oldestKubernetes?: string;
  /**
   * The Kubernetes version to which the new release upgrades the nodes, for example `1.34`. The runbook waits for it.
   *
   * @default - the version stays
   */
  readonly kubernetes?: string;
  /**
   * `LTS` for a cluster on this release channel, which goes up to ten minor releases up at once.
   *
   * @default - another one: one minor release at a time
   */
  readonly channel?: 'LTS';
}

const MINOR = { pattern: /^1\.\d{2,3}$/, form: 'a minor version, for example 1.77' };

/** The table of `UpgradeDeckhouseProps`. */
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

  /** Takes the cluster to the next release of Deckhouse. */
  public upgradeDeckhouse(props: UpgradeDeckhouseProps): Plan | Refusal {
    const { to, oldestKubernetes, channel, kubernetes } = checkedProps('', UPGRADE_DECKHOUSE, props);
    return this._plan(upgradeDeckhouse(this._cluster, to, oldestKubernetes, channel, kubernetes));
  }

  /** Boots the masters again, one by one. */
  public restartMasters(): Plan | Refusal {
    const notFor = text('While a master is lost: bring it back first.');
    const procedure = restartMasters(this._cluster, (host) => hostWorks(this._cluster, host), notFor);
    const [only, another] = this._cluster.mastersWithApi;
    if (another !== undefined) return this._plan(procedure);
    const steps = procedure.steps.map((step) => (step.kind === 'reboot' ? withFencingPaused(step) : step));
    return this._plan({ ...procedure, steps: [...steps, resumeFencing(only!)] });
  }

  /** Renews certificates that have expired, which Deckhouse cannot do any more. */
  public renewCertificates(): Plan | Refusal {
    return this._plan(renewCertificates(this._cluster));
  }

  /** Starts an API server that refuses its audit policy or another flag. */
  public repairApiServer(): Plan | Refusal {
    return this._plan(repairApiServer(this._cluster));
  }

  /** Lets an etcd take writes again that has run out of space. */
  public freeSpace(): Plan | Refusal {
    return this._plan(freeSpace(this._cluster));
  }

  /** Makes a snapshot now, proves it, and copies it to the machine of the operator. */
  public backUp(): Plan | Refusal {
    return this._plan(backUpNow(this._cluster));
  }

  /** Brings single objects back from a snapshot, while the cluster runs. */
  public restoreObjects(): Plan | Refusal {
    return this._plan(restoreObjects(this._cluster));
  }

  /** Brings the cluster back after the majority of its masters was lost. */
  public recoverQuorum(): Plan | Refusal {
    const notWithIt = notArbiter(this._cluster);
    return this._plan(
      recoverQuorum(this._cluster, {
        renewal: 'Run renew-certificates.sh',
        opening: OTHERS_ARE_GONE,
        ...(notWithIt === undefined ? {} : { notWithIt }),
        fence: fenceMasters(this._cluster),
        startApi: startApi(['$survivor']),
        more: [
          ...letGoOfOthers(this._cluster, { name: '$survivor', address: '' }),
          // In a cloud it would make the others again, before anybody has looked.
          ...(this._cluster.parts.itself === undefined ? [] : [pauseConverger()]),
          resumeFencing('$survivor'),
        ],
        afterwards: oneMasterNow(this._cluster),
      }),
    );
  }
}
