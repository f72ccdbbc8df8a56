import type { ClusterRecord } from '../../changes/lock/cluster-record';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import type { FindingDetails } from '../../core/errors/error';
import { Findings } from '../../core/errors/findings';
import { OutputFile } from '../../core/output/output-file';
import { toYaml } from '../../core/output/yaml';
import { checkProps } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import { EtcdBackup } from '../../etcd/backup/backup';
import { setClusterEtcd } from '../../etcd/cluster-etcd';
import type { ClusterContext } from '../../roles/cluster-context';
import type { ClusterDescription } from '../../roles/cluster-description';
import type { ClusterOption } from '../../roles/cluster-options';
import type { DistributionPlan } from '../../roles/plans';
import type { ClusterChoice, DistributionInput, IDistribution } from '../../roles/roles';
import type { SettingsSource } from '../../roles/settings';
import { readSettings } from '../../roles/settings';
import type { RunbookFile } from '../../runbooks/file';
import type { Plan } from '../../runbooks/plan';
import type { Refusal } from '../../runbooks/refusal';
import { givenNodeOptions } from '../../topology/node-options';
import { withoutAuditUpdate } from '../changes/audit-update';
import { postponeDefaults } from '../changes/postpone-defaults';
import { addEtcdBackup } from '../configuration/etcd-backup';
import { etcdQuota, validateEtcdFlag } from '../configuration/etcd-flags';
import { findAddressesOfOneHost } from '../configuration/host-flags';
import { validateUnknownFlag } from '../configuration/unknown-flags';
import { CLUSTER } from '../facts/codes/cluster';
import { applyObjectsStep } from '../installer/apply-step';
import { layoutOf } from '../props/cluster-layout';
import { API_SERVER_PORT } from '../props/cluster-plan';
import { validateGatesFlag } from '../validation/removed-gates';
import { validateBackup, validateGate } from '../validation/validate-cluster';
import type { ExistingPlan } from './configuration';
import { auditFile, existingConfiguration } from './configuration';
import { describeExisting } from './describe';
import { existingEtcd } from './etcd-image';
import { deployedFolders, findUnsupportedFolders, foldersOf } from './folders';
import { joinWorkerSteps } from './new-workers';
import type { ExistingKubeadmProps } from './props';
import { EXISTING_FIELDS } from './props';
import { existingChangePlans, existingRunbooks } from './runbooks';
import type { ExistingKubeadmSettings } from './settings';
import { existingSettings } from './settings';

const PROPS = object<ExistingKubeadmProps>(EXISTING_FIELDS);

/**
 * A kubeadm cluster on hosts that you set up yourself: Ubuntu, Debian, RHEL. It gets no machine configs and needs no
 * keys. Its settings stay as you give them, and the library adds the audit policy, backups, lock, plan and runbooks.
 */
export class ExistingKubeadm implements IDistribution {
  /** `kubeadm`. */
  public readonly name = 'kubeadm';
  /** All options except `scheduler`: no runbook would copy its file to the masters. */
  public readonly serves: readonly ClusterOption[] = ['audit', 'endpoint', 'etcd.backup', 'etcd.external'];
  /** Nodes are often named after their hosts' fully qualified names. */
  public readonly hostNames = 'subdomain' as const;
  private readonly props: ExistingKubeadmProps;
  private settingsSource: SettingsSource<ExistingKubeadmSettings>;

  /**
   * @throws KV12xx for invalid props.
   */
  public constructor(props: ExistingKubeadmProps) {
    this.props = checkProps('', PROPS, props);
  }

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): ExistingKubeadmSettings {
    return readSettings(this, this.settingsSource);
  }

  /** etcd runs either on the masters or elsewhere. */
  public conflicts({ etcd }: ClusterChoice): readonly FindingDetails[] {
    if (etcd?.external === undefined || this.props.localEtcd === undefined) return [];
    return [
      { message: 'the cluster has an external etcd', property: 'distribution.localEtcd', fix: 'leave one of them out' },
    ];
  }

  /**
   * Adds the kubeadm configuration, the audit policy, the etcd backup, and the steps for new workers and objects.
   *
   * @throws KV6616 and KV6618 for gates and flags that the version does not have, KV6691 for an audit policy that the
   * API server could not read.
   */
  public bindDistribution(context: ClusterContext, input: DistributionInput): DistributionPlan {
    const { chart, folder } = context;
    const plan = this.planOf(context, input);
    throwIfProblems(chart, collectProblems(plan));
    this.settingsSource = () => existingSettings(this.props, input);
    const unsupported = findUnsupportedFolders(deployedFolders(this.props, context.deployed));
    for (const details of unsupported) Findings.of(chart).report(CLUSTER.otherFolders, details);
    for (const { type, details } of sharedFlagAdvice(plan)) Findings.of(chart).report(type, details);
    addEtcdBackup(chart, input, this.props, foldersOf(this.props).certificatesDir);
    setClusterEtcd(chart, () => existingEtcd(input, this.props));
    const content = toYaml(existingConfiguration(plan));
    new OutputFile(chart, 'kubeadm-config', { path: `${folder}/kubeadm/kubeadm-config.yaml`, content });
    const policy = auditFile(plan);
    if (policy !== undefined) {
      new OutputFile(chart, 'audit-policy', {
        path: `${folder}/kubeadm/masters${policy.path}`,
        content: policy.content,
      });
    }
    const joins = context._hasRunbooks !== false && unsupported.length === 0 ? joinWorkerSteps(plan, context) : [];
    const quota = [this.props.localEtcd?.extraArgs?.['quota-backend-bytes'] ?? '0'].flat().at(-1)!;
    return {
      steps: [...joins, { ...applyObjectsStep(context), _needsObjects: true }],
      ...(input.etcd?.external === undefined && { etcdQuota: etcdQuota({ 'quota-backend-bytes': quota }) }),
    };
  }

  /** The runbooks for the masters and their etcd. They run `kubeadm join` on hosts that you have installed. */
  public operations(context: ClusterContext, input: DistributionInput): readonly RunbookFile[] {
    if (findUnsupportedFolders(deployedFolders(this.props, context.deployed)).length > 0) return [];
    return existingRunbooks(this.planOf(context, input), context.deployed);
  }

  /** The runbooks for a change of the hosts, the version, or the settings of the control plane. */
  public changePlans(context: ClusterContext, input: DistributionInput): readonly (Plan | Refusal)[] {
    return this.plansOf(this.planOf(context, input), context.deployed!);
  }

  /** The version and the settings, for the lock. */
  public describe(context: ClusterContext, input: DistributionInput): ClusterDescription {
    return {
      ...describeExisting(this.planOf(context, input)),
      _mayBeImported: ({ node }) => !node.scopes.some((scope) => scope instanceof EtcdBackup),
    };
  }

  private planOf(context: ClusterContext, input: DistributionInput): ExistingPlan {
    const [host, port = API_SERVER_PORT] = this.props.controlPlaneEndpoint?.split(':') ?? [];
    const api = host === undefined ? input.endpoint : { host, port: Number(port), certSans: [] };
    const plan = { ...layoutOf(context, input, api), props: this.props };
    return postponeDefaults(plan, withoutAuditUpdate(plan, context.deployed), (next) =>
      this.plansOf(next, context.deployed!),
    );
  }

  private plansOf(plan: ExistingPlan, deployed: ClusterRecord): readonly (Plan | Refusal)[] {
    const isSupported = findUnsupportedFolders(deployedFolders(this.props, deployed)).length === 0;
    return isSupported ? existingChangePlans(plan, deployed) : [];
  }
}

function collectProblems(plan: ExistingPlan): readonly Diagnostic[] {
  const { props, input } = plan;
  const flags = (['apiServer', 'controllerManager', 'scheduler'] as const).map((component) => {
    const given = Object.entries(props[component]?.extraArgs ?? {});
    return [component, Object.fromEntries(given.map(([name, values]) => [name, [values].flat().join()]))] as const;
  });
  const ofEtcd = Object.entries(props.localEtcd?.extraArgs ?? {}).flatMap(([name, values]) =>
    [values].flat().map((value) => [name, value] as const),
  );
  const isMounted = input.audit === undefined || auditFile(plan) !== undefined;
  return [
    ...validateUnknownFlag(
      Object.fromEntries(flags),
      props.kubernetesVersion,
      (name) => `distribution.${name}.extraArgs`,
    ),
    ...flags.flatMap(([name, given]) =>
      validateGatesFlag(given, `distribution.${name}.extraArgs`, props.kubernetesVersion.minor),
    ),
    ...validateGate(props),
    ...validateEtcdFlag(Object.fromEntries(ofEtcd), 'distribution.localEtcd.extraArgs'),
    ...plan.hosts.flatMap((host) => {
      const options = givenNodeOptions(host).map((name) => `\`${name}\``);
      if (options.length === 0) return [];
      const message = `without a machine config, ${host.name} cannot get ${options.join(', ')}`;
      return [problem(CLUSTER.idleOption, 'infrastructure', message, { fix: 'leave them out' })];
    }),
    ...validateBackup(input, props.toolImage),
    ...(isMounted
      ? []
      : [problem(CLUSTER.policyNotMounted, 'distribution.apiServer.extraVolumes', 'no volume holds the audit policy')]),
  ];
}

function sharedFlagAdvice(plan: ExistingPlan): readonly Diagnostic[] {
  const sections = ['apiServer', 'controllerManager', 'scheduler', 'localEtcd'] as const;
  const flags = sections.map((name) => [`distribution.${name}.extraArgs`, plan.props[name]?.extraArgs] as const);
  return findAddressesOfOneHost(plan, Object.fromEntries(flags));
}
