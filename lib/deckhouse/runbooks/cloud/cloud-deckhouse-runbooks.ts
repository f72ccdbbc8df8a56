import { SUBDOMAIN_PATTERN } from '../../../core/schema/patterns';
import { checkProps } from '../../../core/schema/props';
import { jsonObject, list, map, object, optional, required, text as textField } from '../../../core/schema/schema';
import type { RunbookHost } from '../../../runbooks/host';
import { HOST_OR_NAME, resolveHosts } from '../../../runbooks/masters-to';
import type { Observed } from '../../../runbooks/observed';
import type { Plan } from '../../../runbooks/plan';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { isRefusal } from '../../../runbooks/refusal';
import type { DeckhouseRunbooksProps } from '../cluster';
import { DeckhouseRunbookCluster } from '../cluster';
import { DeckhouseRunbooks } from '../deckhouse-runbooks';
import { notServedByDeckhouse } from '../refusals';
import { changeMachines } from './change-machines';
import type { MachineChange } from './group-edit';
import type { RebuildMastersProps } from './rebuild-cloud-masters';
import { rebuildCloudMasters } from './rebuild-cloud-masters';
import { replaceCloudMaster } from './replace-cloud-master';
import { restoreCloudCluster } from './restore-cloud-cluster';
import { scaleCloudMasters } from './scale-cloud-masters';

/** Props of `CloudDeckhouseRunbooks.scaleMasters`. */
export interface CloudScaleMastersProps {
  /** The final masters: names of existing hosts, and names with addresses of new ones. */
  readonly to: readonly (string | RunbookHost)[];
  /**
   * The public addresses of the final masters in Yandex Cloud, one address or `Auto` for each. The script sets them
   * together with the number.
   *
   * @default - the addresses are not changed
   */
  readonly externalIPAddresses?: readonly string[];
}

export type { RebuildMastersProps };

const SCALE = object<CloudScaleMastersProps>({
  to: required(list(HOST_OR_NAME)),
  externalIPAddresses: optional(list(textField({ pattern: /^(?:Auto|[\d.]+)$/, form: 'an IPv4 address, or Auto' }))),
});
const LOST = object<{ readonly dead?: string }>({ dead: optional(textField(SUBDOMAIN_PATTERN)) });

export const REBUILD = object<RebuildMastersProps>({
  image: optional(
    textField({ pattern: /^[\w./:@ -]+$/, form: 'the name of an image, for example fd80example0image000' }),
  ),
  instanceClass: optional(jsonObject()),
  zones: optional(map(textField(SUBDOMAIN_PATTERN))),
});

/**
 * The runbooks of a Deckhouse cluster in a cloud, where dhctl creates the machines. Each method returns a plan, or the
 * reason why there is none.
 */
export class CloudDeckhouseRunbooks extends DeckhouseRunbooks {
  /**
   * @param props The cluster.
   * @param observed Its known state. Default: unknown, and the scripts detect it.
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for a number of masters that is invalid for
   * etcd, KV8004 for an arbiter that the release does not support, KV8101 for a `bootstrapped` that is not a master.
   */
  public constructor(props: DeckhouseRunbooksProps, observed: Observed = {}) {
    super(new DeckhouseRunbookCluster(props, 'cloud'), observed);
  }

  /** Changes the number of masters. dhctl makes the change, and the runbook checks when it is safe. */
  public scaleMasters(props: CloudScaleMastersProps): Plan | Refusal {
    const { to, externalIPAddresses } = checkProps('', SCALE, props);
    return this.byDhctl('scale-masters', () => {
      const masters = resolveHosts(this._cluster, to);
      return isRefusal(masters) ? masters : scaleCloudMasters(this._cluster, masters, externalIPAddresses);
    });
  }

  /**
   * Replaces a permanently lost master with a new machine that dhctl creates.
   *
   * @param dead The lost master's name. Default: given when the script is run, `--dead prod-master-1`.
   */
  public replaceMaster(dead?: string): Plan | Refusal {
    const { dead: lost } = checkProps('', LOST, { dead });
    return this.byDhctl('replace-master', () => replaceCloudMaster(this._cluster, lost));
  }

  /** Recreates all master machines from a new image, one at a time. */
  public rebuildMasters(props: RebuildMastersProps = {}): Plan | Refusal {
    const given = checkProps('', REBUILD, props);
    return this.byDhctl('rebuild-masters', () => rebuildCloudMasters(this._cluster, given));
  }

  /**
   * Changes the number of permanent workers, and the size of permanent machines.
   *
   * @internal
   */
  public _changeMachines(change: MachineChange): Plan | Refusal {
    return this._plan(changeMachines(this._cluster, change));
  }

  /** Restores the whole cluster from a snapshot. */
  public restoreCluster(): Plan | Refusal {
    return this.byDhctl('restore-cluster', () => restoreCloudCluster(this._cluster));
  }

  /** Restores individual objects from a snapshot while the cluster runs. */
  public override restoreObjects(): Plan | Refusal {
    return this.refusalBesideArbiter('restore-objects') ?? super.restoreObjects();
  }

  /** Recovers the cluster after it has lost the majority of its masters. */
  public override recoverQuorum(): Plan | Refusal {
    return this.refusalBesideArbiter('recover-quorum') ?? super.recoverQuorum();
  }

  /** @internal */
  protected override _common(): readonly (Plan | Refusal)[] {
    return [
      ...[this.replaceMaster(), this.recoverQuorum(), this.restoreCluster(), this.restoreObjects(), this.backUp()],
      ...[this.restartMasters(), this.rebuildMasters(), this.freeSpace()],
      this.removeEtcdMember(),
      ...[this.renewCertificates(), this.repairApiServer()],
    ];
  }

  /** The order in which dhctl would create or remove an arbiter is untested. */
  private refusalBesideArbiter(name: string): Refusal | undefined {
    const { arbiter } = this._cluster;
    return arbiter === undefined ? undefined : notServedByDeckhouse(name, 'cloud', arbiter);
  }

  private byDhctl(name: string, procedure: () => Procedure | Refusal): Plan | Refusal {
    return this.refusalBesideArbiter(name) ?? this._plan(procedure());
  }
}
