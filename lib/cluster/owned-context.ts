import { Chart } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';

import { manifestsFolderOf } from '../app/synth/manifests-folders';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { pathOf } from '../core/construct-path';
import { KvorumError, raise } from '../core/errors/error';
import { omitSpentHooks } from '../core/output/helm-hooks';
import type { ClusterContext } from '../roles/cluster-context';
import { ROLES } from '../roles/codes';
import { markCluster, markMember, unmarkCluster } from '../topology/cluster-mark';
import { memberIdOf, nameOf, shortNameOf } from '../topology/cluster-name';
import type { Host } from '../topology/host';
import type { ClusterLogin } from '../topology/login';
import type { Replicas } from '../topology/quorum';
import { mastersOf } from '../topology/quorum';
import { CLUSTER } from './codes';
import { watchHelmNamespaces } from './helm-namespaces';
import { findSpentHooks } from './installed-charts';
import { watchPlainAppHooks } from './plain-app-hooks';

/** The context of a cluster. It tracks everything that was created for the cluster, and removes it if the cluster is rejected. */
export class OwnedContext implements ClusterContext {
  public readonly masters: number;
  public readonly arbiter: boolean;
  public firstMaster: Host | undefined;
  public caFile: string | undefined;
  public login: ClusterLogin | undefined;
  public deployed: ClusterRecord | undefined;
  private secrets: Chart | undefined;
  /**
   * The constructs that were below the app before this cluster. Undefined if the cluster is the app's newest direct
   * child. Children are listed in creation order, except that those with a numeric id come first.
   */
  private readonly before: ReadonlySet<IConstruct> | undefined;

  public constructor(
    public readonly chart: Chart,
    public readonly replicas: Replicas,
    public readonly _hasRunbooks = true,
  ) {
    this.masters = mastersOf(replicas);
    this.arbiter = replicas === '2+arbiter';
    // Keeping a list of all children for each cluster of a fleet would take quadratic time.
    const isNewest = chart.node.scope === this.root && !NUMBER.test(chart.node.id);
    this.before = isNewest ? undefined : new Set(this.root.node.children);
    markCluster(chart);
    watchHelmNamespaces(chart);
    watchPlainAppHooks(chart);
    omitSpentHooks(chart, () => findSpentHooks(this));
  }

  public get name(): string {
    return shortNameOf(this.chart);
  }

  public get folder(): string {
    return nameOf(this.chart);
  }

  public get _manifestsFolder(): string {
    return manifestsFolderOf(this.chart);
  }

  public secretsChart(): Chart {
    if (this.secrets === undefined) {
      const id = memberIdOf(this.chart, 'secrets');
      if (this.root.node.tryFindChild(id) !== undefined) {
        const message = `the app has a construct ${id} already: the chart with the secrets of this cluster would have that id`;
        raise(new KvorumError(CLUSTER.secretsChartTaken, this.chart, { message, given: id }));
      }
      const { namespace } = this.chart;
      this.secrets = new Chart(this.root, id, namespace === undefined ? {} : { namespace });
      this.adopt(this.secrets);
    }
    return this.secrets;
  }

  public stack(id: string): Construct {
    const { TerraformStack } = cdktf(this.chart);
    const full = memberIdOf(this.chart, id);
    pathOf(this.root, full);
    const stack = new TerraformStack(this.root, full);
    this.adopt(stack);
    return stack;
  }

  public adopt(construct: Construct): void {
    markMember(construct, this.chart);
  }

  public fixedAddressOf(host: Host, purpose: string): string {
    const { ifFixed } = host.address;
    if (ifFixed !== undefined) return ifFixed;
    return raise(
      new KvorumError(ROLES.needsFixedAddress, this.chart, {
        message: `${purpose} needs the address of the host ${host.name} at synth`,
        property: 'infrastructure',
        given: `${host.name}: ${host.address.toString()}`,
        allowed: 'a fixed address',
        fix: `give the host ${host.name} a fixed address`,
      }),
    );
  }

  /**
   * Removes the cluster and everything that was created for it, so that a program that catches the error can retry.
   * Constructs that a strategy added to the app without registering them are removed too.
   */
  public rollBack(): void {
    unmarkCluster(this.chart);
    const { scope } = this.chart.node;
    const { children } = this.root.node;
    const made =
      this.before === undefined
        ? children.slice(children.indexOf(this.chart) + 1)
        : children.filter((child) => !this.before!.has(child));
    scope?.node.tryRemoveChild(this.chart.node.id);
    for (const child of made) this.root.node.tryRemoveChild(child.node.id);
  }

  private get root(): Construct {
    return this.chart.node.root;
  }
}

const NUMBER = /^\d+$/;

interface Cdktf {
  readonly TerraformStack: new (scope: Construct, id: string) => Construct;
}

/** cdktf takes half a second to load, and most programs create no stack. */
function cdktf(scope: IConstruct): Cdktf {
  try {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded at the first stack
    return require('cdktf') as Cdktf;
  } catch (e) {
    if ((e as { readonly code?: unknown }).code !== 'MODULE_NOT_FOUND') throw e;
    return raise(new KvorumError(ROLES.noCdktf, scope, { message: 'cdktf is not installed' }));
  }
}
