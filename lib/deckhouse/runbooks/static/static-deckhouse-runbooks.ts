import { SUBDOMAIN_PATTERN } from '../../../core/schema/patterns';
import { checkProps } from '../../../core/schema/props';
import { list, object, oneOf, optional, required, text as textField } from '../../../core/schema/schema';
import { OPERATIONS } from '../../../runbooks/codes';
import type { RunbookHost } from '../../../runbooks/host';
import { HOST_OR_NAME, resolveHosts } from '../../../runbooks/masters-to';
import type { Observed } from '../../../runbooks/observed';
import type { Plan } from '../../../runbooks/plan';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection, isRefusal } from '../../../runbooks/refusal';
import type { DeckhouseRunbooksProps } from '../cluster';
import { DeckhouseRunbookCluster } from '../cluster';
import { DeckhouseRunbooks } from '../deckhouse-runbooks';
import { renewKubelets } from '../renew-certificates';
import { dismissMasters } from '../steps/dismiss-masters';
import type { AddNodesProps } from './add-nodes';
import { ADD_NODES, addNodes } from './add-nodes';
import { adoptNodes } from './adopt-nodes';
import { backUpArbiter } from './back-up-arbiter';
import { removeNodes } from './remove-nodes';
import { replaceArbiter } from './replace-arbiter';
import { replaceStaticMaster } from './replace-static-master';
import { restoreStaticCluster } from './restore-static-cluster';
import { scaleStaticMasters } from './scale-static-masters';
import { scaleWithArbiter } from './scale-with-arbiter';

/** Props of `StaticDeckhouseRunbooks.scaleMasters`. */
export interface StaticScaleMastersProps {
  /** The final masters: names of existing hosts, and names with addresses of new ones. */
  readonly to: readonly (string | RunbookHost)[];
  /**
   * The final etcd arbiter of a cluster with two masters: the name of the existing arbiter, or a new host.
   *
   * @default - there is none
   */
  readonly arbiter?: string | RunbookHost;
  /**
   * What happens to masters that are no longer needed: they are `removed` from the cluster, or become `workers`.
   *
   * @default 'removed'
   */
  readonly former?: 'removed' | 'workers';
  /**
   * The NodeGroup that former masters join as workers.
   *
   * @default 'worker'
   */
  readonly group?: string;
}

/** Props of `StaticDeckhouseRunbooks.removeNodes`. */
export interface RemoveNodesProps {
  /**
   * The names of the workers to remove.
   *
   * @default - one is given when the script is run: `--node worker-2`
   */
  readonly nodes?: readonly string[];
}

/** Props of `StaticDeckhouseRunbooks.adoptNodes`. */
export interface AdoptNodesProps {
  /**
   * The names of the nodes to hand over to Deckhouse.
   *
   * @default - one is given when the script is run: `--node worker-2`
   */
  readonly nodes?: readonly string[];
  /**
   * The name of the SSHCredentials that Deckhouse uses to reach the nodes. The script's `--credentials` overrides it.
   *
   * @default 'static-nodes'
   */
  readonly credentials?: string;
}

export const SCALE_STATIC = object<StaticScaleMastersProps>({
  to: required(list(HOST_OR_NAME)),
  arbiter: optional(HOST_OR_NAME),
  former: optional(oneOf(['removed', 'workers'])),
  group: optional(textField(SUBDOMAIN_PATTERN)),
});

const NODES = optional(list(textField(SUBDOMAIN_PATTERN), { minItems: 1, unique: true }));

export const REMOVE_NODES = object<RemoveNodesProps>({ nodes: NODES });

export const ADOPT_NODES = object<AdoptNodesProps>({
  nodes: NODES,
  credentials: optional(textField(SUBDOMAIN_PATTERN)),
});

const LOST = object<{ readonly dead?: string }>({ dead: optional(textField(SUBDOMAIN_PATTERN)) });

/** The runbooks of a Deckhouse cluster on static hosts. Each method returns a plan, or the reason why there is none. */
export class StaticDeckhouseRunbooks extends DeckhouseRunbooks {
  /**
   * @param props The cluster.
   * @param observed Its known state. Default: unknown, and the scripts detect it.
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for a number of masters that is invalid for
   * etcd, KV8004 for an arbiter that the release does not support, KV8101 for a `bootstrapped` that is not a master.
   */
  public constructor(props: DeckhouseRunbooksProps, observed: Observed = {}) {
    super(new DeckhouseRunbookCluster(props, 'static'), observed);
  }

  /** Changes the masters and the etcd arbiter, one host at a time: adds the new ones first, then removes the others. */
  public scaleMasters(props: StaticScaleMastersProps): Plan | Refusal {
    const { to, arbiter, former = 'removed', group = 'worker' } = checkProps('', SCALE_STATIC, props);
    const hosts = resolveHosts(this._cluster, arbiter === undefined ? to : [...to, arbiter]);
    if (isRefusal(hosts)) return hosts;
    const masters = hosts.slice(0, to.length);
    if (arbiter !== undefined || this._cluster.arbiter !== undefined) {
      return former === 'removed'
        ? this._plan(scaleWithArbiter(this._cluster, masters, hosts[to.length]))
        : createRejection(
            OPERATIONS.notServed,
            'a master cannot become a worker in a cluster with an arbiter',
            'remove the masters instead of converting them to workers',
          );
    }
    return this._plan(
      former === 'removed' ? scaleStaticMasters(this._cluster, masters) : dismissMasters(this._cluster, masters, group),
    );
  }

  /**
   * Replaces a permanently lost master, including the first one, with a machine that has the same name and address.
   *
   * @param dead The lost master's name. Default: given when the script is run, `--dead master-2`.
   */
  public replaceMaster(dead?: string): Plan | Refusal {
    return this._plan(replaceStaticMaster(this._cluster, checkProps('', LOST, { dead }).dead));
  }

  /** Replaces a lost etcd arbiter with a machine that has the same name and address. */
  public replaceArbiter(): Plan | Refusal {
    return this._plan(replaceArbiter(this._cluster));
  }

  /** Saves the data of the etcd arbiter after both masters were lost permanently. */
  public backUpArbiter(): Plan | Refusal {
    return this._plan(backUpArbiter(this._cluster));
  }

  /** Restores the whole cluster from a snapshot. */
  public restoreCluster(): Plan | Refusal {
    return this._plan(restoreStaticCluster(this._cluster));
  }

  /** Issues new certificates to kubelets that were off when their certificates were due for renewal. */
  public renewKubelets(): Plan | Refusal {
    return this._plan(renewKubelets(this._cluster));
  }

  /** Joins hosts that the cluster cannot reach over SSH, using the bootstrap scripts of their groups. */
  public addNodes(props: AddNodesProps): Plan | Refusal {
    return this._plan(addNodes(this._cluster, checkProps('', ADD_NODES, props)));
  }

  /** Removes workers from the cluster and cleans up their machines. */
  public removeNodes(props: RemoveNodesProps = {}): Plan | Refusal {
    return this._plan(removeNodes(this._cluster, checkProps('', REMOVE_NODES, props).nodes));
  }

  /**
   * Hands static nodes that were set up by hand or by dhctl over to Deckhouse. Each gets a StaticInstance and is not
   * set up again.
   */
  public adoptNodes(props: AdoptNodesProps = {}): Plan | Refusal {
    const { nodes, credentials = 'static-nodes' } = checkProps('', ADOPT_NODES, props);
    return this._plan(adoptNodes(this._cluster, nodes, credentials));
  }

  /** @internal */
  protected override _common(): readonly (Plan | Refusal)[] {
    return [
      ...[this.replaceMaster(), this.replaceArbiter(), this.recoverQuorum(), this.restoreCluster()],
      ...[this.restoreObjects(), this.backUp(), this.backUpArbiter(), this.restartMasters(), this.freeSpace()],
      this.removeEtcdMember(),
      ...[this.renewCertificates(), this.renewKubelets(), this.repairApiServer()],
      ...[this.removeNodes(), this.adoptNodes()],
    ];
  }
}
