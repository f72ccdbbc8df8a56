import { Chart } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';

import { isStack } from '../app/synth/construct-index';
import type { AuditPolicy } from '../audit/policy';
import { pathOf } from '../core/construct-path';
import { joinErrors, KvorumError, raise } from '../core/errors/error';
import { ErrorCollector } from '../core/errors/error-collector';
import { Findings } from '../core/errors/findings';
import { show, typeName } from '../core/errors/format';
import { withProp } from '../core/errors/given-props';
import { watchPlainSecrets } from '../core/secrets/plain-app-secrets';
import type { SecretValue } from '../core/secrets/secret-value';
import { withSecretTracking } from '../core/secrets/secret-value';
import { Deckhouse } from '../deckhouse/deckhouse';
import type { DeckhouseCluster } from '../deckhouse/deckhouse-cluster';
import { hostsAfterDhctl } from '../deckhouse/nodes/cluster-hosts';
import { DeckhouseRelease } from '../deckhouse/release';
import { setDeployedJobs } from '../etcd/jobs/job-namespace';
import type { MachineConfig } from '../machine/config/machine-config';
import { ROLES } from '../roles/codes';
import { ExistingHosts } from '../roles/existing-hosts';
import type { ConfiguredHost, EndpointPlan, HostPlan } from '../roles/plans';
import type { IApiEndpoint, IDistribution, IInfrastructure } from '../roles/roles';
import { membersOf } from '../topology/cluster-mark';
import type { ClusterStep } from '../topology/cluster-step';
import { recordSteps, stepsOf } from '../topology/cluster-step';
import { TOPOLOGY } from '../topology/codes';
import type { Replicas } from '../topology/quorum';
import { writeBackupScripts } from './backup-scripts';
import { bindStrategies } from './bind-strategies';
import type { MultiMasterClusterProps } from './cluster-props';
import { checkClusterProps, optionsOf } from './cluster-props';
import { CLUSTER } from './codes';
import { deployedJobsOf } from './deployed-jobs';
import { watchChanges } from './deployment';
import { EarlierRuns } from './earlier-runs';
import { compareHosts } from './hosts-of-app';
import { writeIdentity } from './identity';
import { watchIgnoredPolicies } from './ignored-policies';
import { reportUnusedSsh, writeLogin } from './login';
import { claimDhctlPrefix, nameCluster } from './naming';
import { OwnedContext } from './owned-context';
import { watchPlainApp } from './plain-app';
import { validateParts, validateSecrets } from './remaining-errors';
import { writeRunbooks } from './runbooks';
import { checkRecordedSettings } from './lock-secrets';

// Detects a strategy object that the program passes to two clusters.
const bound = new WeakMap<object, string>();

/**
 * A Kubernetes cluster with a control plane that survives the loss of machines.
 *
 * It is a Chart: its objects are written to `dist/<name>.k8s.yaml`, and objects with secrets to
 * `dist/<name>-secrets.k8s.yaml`. In an app with several clusters, both are in `dist/<name>/`. Files that are not
 * manifests are written to `kvorum.out/<name>/`.
 *
 * With only `replicas`, it describes an existing Deckhouse cluster on static hosts, with these defaults:
 *
 * - ModuleConfig `global`: `highAvailability` is set explicitly, to true with more than one master. Otherwise the
 *   platform turns it off as soon as it sees a single master, for example during a repair. Taint keys of the program's
 *   node groups are added to `customTolerationKeys`.
 * - ModuleConfig `control-plane-manager`: the built-in audit policy and the daily etcd backup (from 1.70) are set
 *   explicitly, so that a review shows if one of them is disabled. The recommended audit policy is enabled, with the
 *   Secret `kube-system/audit-policy`.
 * - NodeGroup `master`, complete: labels, NoSchedule taint, manual approval of disruptions.
 * - With `2+arbiter`, the NodeGroup `arbiter` with its label and taint.
 *
 * @example
 * new MultiMasterCluster(app, 'prod', { replicas: 3 });
 */
export class MultiMasterCluster extends Chart {
  /** Its name in commands and in the lock. A running cluster keeps the name that it has. */
  public readonly name: string;
  /** Number of masters, as in the props. */
  public readonly replicas: Replicas;
  /** The distribution. */
  public readonly distribution: IDistribution;
  /** The infrastructure; undefined if none was set. */
  public readonly infrastructure: IInfrastructure | undefined;
  /** The audit policy: the program's, or the distribution's default. Undefined if the cluster has none. */
  public readonly audit: AuditPolicy | undefined;
  /** Hosts of the cluster, masters first. Empty if a cloud names its machines itself. */
  public readonly hosts: HostPlan;
  /** Name and port of the API; undefined if the distribution provides its own endpoint. */
  public readonly endpoint: EndpointPlan | undefined;
  private readonly context: OwnedContext;
  private readonly configured: readonly ConfiguredHost[];

  /**
   * @throws KV1201 and KV1203 for props that are unknown or have the wrong type, KV2001 for a number of masters that is
   * not one of `Replicas`, KV2005 for a strategy that belongs to another cluster, KV2202 for a first master that is not
   * a master, KV2204 for an option that the distribution does not support, KV2205 for incompatible strategies, KV2504
   * for an exception in a strategy, KV2510 for a name that another cluster of the app has, and the strategies' own errors.
   */
  public constructor(scope: Construct, id: string, props: MultiMasterClusterProps) {
    const path = pathOf(scope, id);
    const errors = new ErrorCollector();
    const given = checkClusterProps(path, props, errors);
    super(scope, id, given);
    this.replicas = given.replicas;
    const { infrastructure, endpoint } = given;
    const options = optionsOf(given);
    this.infrastructure = infrastructure;
    const wantsRunbooks = given.runbooks !== false;
    this.context = new OwnedContext(this, given.replicas, wantsRunbooks);
    const taken: object[] = [];
    const secrets = new Set<SecretValue>();
    try {
      const deployed = nameCluster(this, given);
      this.name = this.context.folder;
      this.distribution =
        given.distribution ?? new Deckhouse({ release: DeckhouseRelease.find(this) ?? DeckhouseRelease.DEFAULT });
      const { distribution } = this;
      for (const strategy of [infrastructure, endpoint, given.distribution].filter((s) => s !== undefined)) {
        bindOnce(this, strategy);
        taken.push(strategy);
      }
      this.warnOfDefaults(given);
      watchPlainApp(this);
      watchPlainSecrets(this);
      this.context.login = given.login;
      // The strategies cannot read the record of another distribution. Its comparison rejects the change.
      this.context.deployed = deployed?.platform === distribution.name ? deployed : undefined;
      setDeployedJobs(this, deployedJobsOf(this.context));
      if (wantsRunbooks) writeBackupScripts(this.context, () => this.hosts.hosts);
      const choice = { distribution, infrastructure, endpoint, ...options };
      const cluster = withSecretTracking(secrets, () =>
        bindStrategies(this.context, choice, given.firstMaster, errors),
      );
      this.hosts = this.hostsOf(cluster.hosts);
      this.endpoint = cluster.endpoint;
      this.audit = options.audit ?? cluster.distribution._audit;
      this.configured = cluster.machines;
      const { defaultChild } = cluster.distribution;
      if (defaultChild !== undefined) this.node.defaultChild = defaultChild;
      recordSteps(this, cluster.steps);
      const plans = this.context.deployed === undefined || !wantsRunbooks ? [] : cluster.changePlans();
      const earlier = new EarlierRuns(this.context);
      if (wantsRunbooks) writeRunbooks(this.context, cluster.runbooks(), plans, earlier);
      if (given.login !== undefined) writeLogin(this.context, cluster.hosts, given.login);
      writeIdentity(this.context, infrastructure, cluster.describe);
      claimDhctlPrefix(this, cluster.describe);
      watchIgnoredPolicies(this.context, cluster.distribution);
      reportUnusedSsh(this.context, cluster.hosts, distribution);
      const recorded = { ...cluster, context: this.context, platform: distribution.name, moved: given.moved };
      watchChanges(recorded, deployed, plans, earlier);
      Findings.of(this).addCheck(() => checkRecordedSettings(this, recorded.describe()));
      // Cloud clusters each have their own network, so equal addresses there are different machines.
      if (infrastructure instanceof ExistingHosts) compareHosts(this, this.hosts.hosts);
    } catch (e) {
      const isOwn = KvorumError.isKvorumError(e);
      const others = isOwn ? [...validateParts(this), ...validateSecrets(this, secrets)] : [];
      this.context.rollBack();
      for (const strategy of taken) bound.delete(strategy);
      if (!isOwn) raise(wrapStrategyError(path, e));
      raise(joinErrors([e, ...others].flatMap((error) => error.all).map((error) => withProp(this, error))));
    }
  }

  /**
   * The Deckhouse objects of the cluster: module settings, node groups, static nodes.
   *
   * @throws KV2502 for a cluster of another distribution.
   */
  public get deckhouse(): DeckhouseCluster {
    if (Deckhouse.isDeckhouse(this.distribution)) return this.distribution.cluster;
    return raise(
      new KvorumError(CLUSTER.notDeckhouse, this, {
        message: 'this is not a Deckhouse cluster',
        given: this.distribution.name,
        allowed: 'distribution: new Deckhouse(...)',
      }),
    );
  }

  /**
   * The cluster's Terraform stacks, in the order in which they are applied; empty if it has none. They are children of
   * the app, so `node.findAll()` and aspects on the cluster do not reach them. Each is a `TerraformStack`: the type is
   * wider because cdktf is optional.
   */
  public get stacks(): readonly Construct[] {
    return membersOf(this).filter(isStack);
  }

  /** What to do with the output, in order. The report contains these steps. They depend on the objects added so far. */
  public get steps(): readonly ClusterStep[] {
    return stepsOf(this);
  }

  /**
   * The machine configs of the cluster, in the order of its hosts. Empty if the distribution prepares its hosts itself.
   */
  public get machines(): readonly MachineConfig[] {
    return this.configured.map(({ config }) => config);
  }

  /**
   * The machine config of a host. You can add parts to it until the synth. Parts that conflict with the infrastructure,
   * the endpoint or the distribution are rejected.
   *
   * @param host The name of the host.
   * @throws KV2208 if the host has none.
   */
  public machine(host: string): MachineConfig {
    const found = this.configured.find((machine) => machine.host.name === host);
    if (found !== undefined) return found.config;
    const names = this.configured.map((machine) => machine.host.name).join(', ');
    const allowed = names === '' ? `none: ${this.distribution.name} prepares its hosts itself` : names;
    const details = { message: 'the cluster has no machine config of this name', given: show(host), allowed };
    return raise(new KvorumError(ROLES.noMachine, this, details));
  }

  /** The second chart of the cluster, for objects with secrets. It is created at the first call. */
  public secretsChart(): Chart {
    return this.context.secretsChart();
  }

  /** The hosts as they are exposed to programs. With existing hosts and Deckhouse, the first master is already a node. */
  private hostsOf(plan: HostPlan): HostPlan {
    if (!(this.infrastructure instanceof ExistingHosts && Deckhouse.isDeckhouse(this.distribution))) return plan;
    return { ...plan, hosts: hostsAfterDhctl(plan.hosts, this.context) };
  }

  private warnOfDefaults(props: MultiMasterClusterProps): void {
    const missing = [
      ...(props.distribution === undefined && DeckhouseRelease.find(this) === undefined ? (['release'] as const) : []),
      ...(props.infrastructure === undefined ? (['infrastructure'] as const) : []),
    ];
    if (missing.length === 0) return;
    const missed = missing.length === 2 ? 'neither release nor infrastructure was set' : `no ${missing[0]} was set`;
    const release = missing[0] === 'release' ? ` of release ${DeckhouseRelease.DEFAULT.version}` : '';
    const hosts = missing.includes('infrastructure') ? ' on static hosts that are managed elsewhere' : '';
    const named = {
      release: 'distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 })',
      infrastructure: 'infrastructure: new ExistingHosts({ masters: [...] })',
    };
    Findings.of(this).report(CLUSTER.notNamed, {
      message: `${missed}: the cluster is ${this.distribution.name}${release}${hosts}`,
      fix: `set ${missing.length === 2 ? 'them' : 'it'}: ${missing.map((m) => named[m]).join(', ')}`,
    });
  }
}

/** Wraps an exception from outside the library, and keeps it as the cause, with its stack. */
function wrapStrategyError(path: string, cause: unknown): KvorumError {
  const message = `a strategy failed: ${cause instanceof Error ? cause.message : typeName(cause)}`;
  const error = new KvorumError(CLUSTER.strategyFailed, path, { message });
  return Object.defineProperty(error, 'cause', { value: cause, configurable: true, writable: true });
}

function bindOnce(cluster: IConstruct, strategy: IDistribution | IInfrastructure | IApiEndpoint): void {
  const other = bound.get(strategy);
  if (other !== undefined) {
    raise(
      new KvorumError(TOPOLOGY.boundTwice, cluster, {
        message: `${typeof strategy.name === 'string' ? strategy.name : 'the strategy'} already belongs to the cluster ${other}`,
        fix: 'create a new one for this cluster',
      }),
    );
  }
  bound.set(strategy, cluster.node.path);
}
