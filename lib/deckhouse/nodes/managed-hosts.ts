import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import type { ErrorCollector } from '../../core/errors/error-collector';
import { Findings } from '../../core/errors/findings';
import { propertyPath } from '../../core/errors/format';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { withoutAbsent } from '../../core/schema/fields-at';
import { ANYTHING, OBJECT } from '../../core/schema/props';
import { object, oneOf, optional } from '../../core/schema/schema';
import type { ClusterContext } from '../../roles/cluster-context';
import type { HostGroup } from '../../roles/host-group';
import type { HostPlan } from '../../roles/plans';
import { TOPOLOGY } from '../../topology/codes';
import type { Host, SshAccess } from '../../topology/host';
import { groupOf } from '../../topology/host';
import { HostAddress } from '../../topology/host-address';
import { recordedSelector } from '../changes/recorded-selectors';
import { DECKHOUSE } from '../codes';
import type { LabelSelector } from '../kinds/node-group-instances';
import type { NodeGroupTraits } from '../kinds/node-group-spec';
import { TRAITS } from './node-group-options';
import type { ISshAccess } from './node-ssh-access';
import { NodeSshAccess } from './node-ssh-access';
import { GROUP_LABEL } from './static-node-group';

/** How the objects of a cluster's hosts are named and selected. */
export interface HostNaming {
  readonly selectorLabel?: string;
  readonly credentialsName?: string;
  readonly existingCredentials?: string;
  readonly masters?: { readonly labelSelector?: LabelSelector };
}

const GROUP = object<HostGroup>({
  ...TRAITS,
  ssh: ANYTHING,
  joinBy: optional(oneOf(['ssh', 'script'])),
  labelSelector: OBJECT,
});

const CREDENTIALS = 'static-nodes';

/** Whether a host joins by running its group's bootstrap script. */
export function joinsByScript({ groups }: HostPlan, host: Host): boolean {
  return groups?.[groupOf(host)]?.joinBy === 'script';
}

/** SSH access to hosts. The id is unique in the cluster. */
interface Access {
  readonly id: string;
  readonly name: string;
  readonly ssh: SshAccess;
}

/** A cluster's hosts by group: what they have in common, and how the cluster reaches them. */
export class ManagedHosts {
  private readonly credentials = new Map<string, NodeSshAccess>();

  public constructor(
    private readonly context: ClusterContext,
    private readonly plan: HostPlan,
    private readonly naming: HostNaming,
  ) {}

  /** The workers by group name, in program order. */
  public get workers(): ReadonlyMap<string, readonly Host[]> {
    const groups = new Map<string, Host[]>();
    for (const host of this.plan.hosts.filter(({ role }) => role === 'worker')) {
      const members = groups.get(groupOf(host));
      if (members === undefined) groups.set(groupOf(host), [host]);
      else members.push(host);
    }
    return groups;
  }

  /** The etcd arbiter hosts: one or none. */
  public get arbiters(): readonly Host[] {
    return this.plan.hosts.filter(({ role }) => role === 'arbiter');
  }

  /** Rejects options that a host group does not support, using the names from the program. */
  public checkGroups(errors: ErrorCollector): void {
    for (const name of Object.keys(this.plan.groups ?? {})) {
      const at = propertyPath('infrastructure.groups', name);
      errors.attempt(() =>
        throwIfProblems(this.context.chart, checkSchema(GROUP, this.groupNamed(name), at, ANY_TARGET)),
      );
    }
    errors.attempt(() => throwIfProblems(this.context.chart, this.validateScript()));
  }

  /** Only workers can join by script. */
  private validateScript(): readonly Diagnostic[] {
    return this.plan.hosts
      .filter((host) => joinsByScript(this.plan, host) && host.role !== 'worker')
      .map((host) => {
        const at = `${propertyPath('infrastructure.groups', groupOf(host))}.joinBy`;
        return problem(TOPOLOGY.badHost, at, `${host.name} is not a worker`, { fix: 'leave it out' });
      });
  }

  /** The options of a group's nodes. */
  public traitsOf(group: string): NodeGroupTraits {
    const { ssh: _ssh, joinBy: _joinBy, labelSelector: _labelSelector, ...traits } = this.groupNamed(group);
    return traits;
  }

  /** The selector of a group: the program's, otherwise the one that the group has in the lock, otherwise the default. */
  public selectorOf(group: string): LabelSelector {
    const { selectorLabel } = this.naming;
    const recorded = selectorLabel === undefined ? recordedSelector(this.context.deployed, group) : undefined;
    return this.givenSelectorOf(group) ?? recorded ?? { matchLabels: { [selectorLabel ?? GROUP_LABEL]: group } };
  }

  /** The group's `count` and `labelSelector` for those of `hosts` that the cluster sets up itself. */
  public countOf(
    group: string,
    hosts: readonly Host[],
  ): { readonly count?: number; readonly labelSelector?: LabelSelector } {
    const count = hosts.filter((host) => this.isManaged(host)).length;
    if (count > 0) return { count, labelSelector: this.selectorOf(group) };
    // Deckhouse rejects an update that removes a selector. One that the program sets may come from an existing cluster.
    const labelSelector = this.givenSelectorOf(group) ?? recordedSelector(this.context.deployed, group);
    return labelSelector === undefined ? {} : { count, labelSelector };
  }

  /** Whether the cluster sets up a host: it is not a node yet, and the program defines how to reach it. */
  public isManaged(host: Host): boolean {
    if (joinsByScript(this.plan, host)) return false;
    return host.bootstrapped !== true && (this.accessTo(host) ?? this.naming.existingCredentials) !== undefined;
  }

  /** Creates the credentials for all hosts that the cluster sets up or still has to clean up. */
  public makeCredentials(errors: ErrorCollector): void {
    const managed = this.plan.hosts.filter((host) => this.isManaged(host));
    const needed = [...managed, ...this.formerHosts()].flatMap((host) => this.accessTo(host) ?? []);
    for (const { id, name, ssh } of new Map(needed.map((access) => [access.id, access])).values()) {
      const { user, privateKey, sudoPassword, port, extraArgs } = ssh;
      const options = withoutAbsent({ user, privateKey, sudoPassword, port, extraArgs, name });
      const made = errors.attempt(() => new NodeSshAccess(this.context.secretsChart(), id, options));
      if (made !== undefined) this.credentials.set(id, made);
    }
  }

  /** The credentials for hosts that have no SSH access of their own. */
  public get sharedCredentials(): NodeSshAccess | undefined {
    return this.credentials.get(CREDENTIALS);
  }

  /** The credentials for a host; undefined if they were rejected. */
  public credentialsFor(host: Host): ISshAccess | undefined {
    if (joinsByScript(this.plan, host)) return undefined;
    const access = this.accessTo(host);
    if (access !== undefined) return this.credentials.get(access.id);
    const { existingCredentials: name } = this.naming;
    return name === undefined ? undefined : NodeSshAccess.fromName(this.context.chart, name);
  }

  /**
   * Warns about workers for which no objects are written. Masters are exempt: they are always listed, and often joined
   * by hand.
   */
  public reportUnreached(): void {
    const hosts = this.plan.hosts.filter(
      (host) =>
        host.role === 'worker' &&
        host.bootstrapped !== true &&
        !this.isManaged(host) &&
        !joinsByScript(this.plan, host),
    );
    if (hosts.length === 0) return;
    const more = hosts.length === 1 ? '' : ` and ${hosts.length - 1} more`;
    const message = `no StaticInstance is written for ${hosts[0]!.name}${more}`;
    Findings.of(this.context.chart).report(DECKHOUSE.unreachedHosts, { message, property: 'infrastructure.ssh' });
  }

  /** How Deckhouse logs in to a host. Undefined if it does not, or uses credentials that the program does not have. */
  public sshOf(host: Host): SshAccess | undefined {
    return this.isManaged(host) ? this.accessTo(host)?.ssh : undefined;
  }

  /** How the installer reaches a host. */
  public installerAccessTo(host: Host | undefined): SshAccess | undefined {
    return this.plan.installerSsh ?? (host && this.accessTo(host)?.ssh) ?? this.plan.ssh;
  }

  /** Hosts that were removed from the program but remain in the cluster until a runbook removes them. */
  private formerHosts(): readonly Host[] {
    const { hosts = {}, objects = {} } = this.context.deployed ?? {};
    const known = new Set(this.plan.hosts.map(({ name }) => name));
    return Object.entries(hosts)
      .filter(([name]) => !known.has(name) && `StaticInstance/${name}` in objects)
      .map(([name, { role }]): Host => ({ name, role, address: HostAddress.NONE }));
  }

  private accessTo(host: Host): Access | undefined {
    const { credentialsName: name = CREDENTIALS } = this.naming;
    const group = groupOf(host);
    const { ssh } = this.groupNamed(group);
    if (host.ssh !== undefined)
      return { id: `${host.name}.${CREDENTIALS}`, name: `${host.name}.${name}`, ssh: host.ssh };
    if (ssh !== undefined) return { id: `${CREDENTIALS}-${group}`, name: `${name}-${group}`, ssh };
    if (this.naming.existingCredentials !== undefined) return undefined;
    return this.plan.ssh === undefined ? undefined : { id: CREDENTIALS, name, ssh: this.plan.ssh };
  }

  private givenSelectorOf(group: string): LabelSelector | undefined {
    const ofMasters = group === 'master' ? this.naming.masters?.labelSelector : undefined;
    return ofMasters ?? this.groupNamed(group).labelSelector;
  }

  private groupNamed(name: string): HostGroup {
    const { groups = {} } = this.plan;
    return Object.hasOwn(groups, name) ? groups[name]! : {};
  }
}
