import { join } from 'node:path';

import { Construct } from 'constructs';

import { throwIfProblems } from '../core/errors/diagnostic';
import { FileContent, OutputFile } from '../core/output/output-file';
import { checkProps } from '../core/schema/props';
import { placeSecrets } from '../core/schema/snapshot';
import type { SecretValue } from '../core/secrets/secret-value';
import { markDefaultBackup } from '../etcd/backup/scheduled-backup';
import { setClusterEtcd } from '../etcd/cluster-etcd';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import type { ClusterOption } from '../roles/cluster-options';
import type { DistributionPlan, HostParts } from '../roles/plans';
import type { DistributionInput, IDistribution } from '../roles/roles';
import type { SettingsSource } from '../roles/settings';
import { readSettings } from '../roles/settings';
import type { RunbookFile } from '../runbooks/file';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { isRefusal } from '../runbooks/refusal';
import {
  mayLackAnonymousLimit,
  SETS_ANONYMOUS_LIMIT,
  withAnonymousLimit,
  withUnknownAnonymousLimit,
} from './changes/anonymous-requests';
import { deliveredFiles } from './changes/changed-files';
import { changePlans, clusterRunbooks } from './changes/cluster-runbooks';
import {
  choicesOf,
  exemptionsForBackup,
  withDefaultOptions,
  withDefaultProps,
  withoutNewDefaults,
} from './changes/defaults';
import { describeCluster, recordedKeyNumber } from './changes/describe-cluster';
import { manualFiles, withoutManualChanges } from './changes/manual-settings';
import { addMarkNodes } from './changes/mark-nodes';
import { postponeDefaults } from './changes/postpone-defaults';
import { metricsPorts } from './configuration/addon-settings';
import { limitsAnonymous } from './configuration/authentication';
import type { ControlPlane } from './configuration/cluster-configuration';
import { controlPlaneOf } from './configuration/cluster-configuration';
import { addEtcdBackup, etcdOfBackup } from './configuration/etcd-backup';
import { etcdQuota } from './configuration/etcd-flags';
import type { KubeadmSettings } from './configuration/kubeadm-settings';
import { kubeadmSettings } from './configuration/kubeadm-settings';
import { CA_FILE } from './facts/paths';
import { balancerMirrorParts } from './hosts/balancer-mirrors';
import { balancerFiles, withVerifiableCa } from './hosts/balancers';
import { addPlannedHosts } from './hosts/hardening/kubelet-certificates';
import { createSharedHostParts, hostParts } from './hosts/host-parts';
import { clusterImages, upgradeImages } from './hosts/images';
import { Membership } from './hosts/membership';
import { rebootingHostsFile } from './hosts/reboots';
import { applyScriptPath, renderApplyScript } from './installer/apply-script';
import { renderBootGuide } from './installer/boot-guide';
import { creationFiles } from './installer/creation-files';
import { renderInstallGuide } from './installer/install-guide';
import { joinSteps } from './installer/join-steps';
import { layoutOf } from './props/cluster-layout';
import type { ClusterPlan } from './props/cluster-plan';
import { withDefaultSoftware } from './props/default-software';
import { hardeningOf } from './props/hardening';
import { hostsWithGroupOptions } from './props/host-groups';
import { hasApplyScript, usesInstaller } from './props/installed-hosts';
import type { KubeadmProps } from './props/kubeadm-props';
import { KUBEADM_PROPS } from './props/kubeadm-props';
import { calicoSettings } from './props/network/calico';
import { listEncryptionKeys } from './props/secrets/key-list';
import type { KeyDigests } from './props/secrets/known-keys';
import { keyDigests, requireKnownKeys } from './props/secrets/known-keys';
import { caCertificates, listCaCertificates, withSingleCas } from './props/secrets/ca-list';
import { CHANGES } from '../changes/codes';
import { changedCertificates } from '../changes/lock/certificate-digests';
import { CA_LIST_FILE } from './runbooks/authorities/compare';
import { withStandardSource } from './props/secrets/standard-source';
import { KEY_LIST_FILE } from './runbooks/encryption/snapshot-keys';
import { reportCluster } from './validation/cluster-findings';
import { checkOwnCorefile } from './validation/validate-addons';
import { validateCluster } from './validation/validate-cluster';

/**
 * Kubernetes with kubeadm, on hosts that boot from Ignition, or on running Debian and Ubuntu hosts, which `apply.sh`
 * sets up.
 *
 * Each host gets everything that it needs to join. `kvorum apply` creates the control plane on the first master, then
 * the other masters join one at a time, then the workers.
 *
 * By default the cluster is hardened, has an audit log and scheduled backups, and renews its certificates.
 */
export class Kubeadm implements IDistribution {
  /**
   * The CA file of the cluster on every host, from the first boot on.
   */
  public static readonly CA_FILE = CA_FILE;

  /** `kubeadm`. */
  public readonly name = 'kubeadm';
  /** All options are supported. */
  public readonly serves: readonly ClusterOption[] = ['audit', 'endpoint', 'etcd.backup', 'etcd.external', 'scheduler'];
  /** Nodes may be named after their hosts' fully qualified names. */
  public readonly hostNames = 'subdomain' as const;
  /** The CA file of the cluster on every host. Endpoints verify the API servers with it. */
  public readonly caFile: string = CA_FILE;
  /** Hosts get the options of their groups. */
  public readonly hostGroups = true;
  private readonly props: KubeadmProps;
  private settingsSource: SettingsSource<KubeadmSettings>;

  /**
   * @throws KV12xx for invalid props.
   */
  public constructor(props: KubeadmProps) {
    this.props = checkProps('', KUBEADM_PROPS, props);
  }

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets. They include changes that
   * still wait for a runbook.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): KubeadmSettings {
    return readSettings(this, this.settingsSource);
  }

  /**
   * Files and units for each host, the etcd backup, and a guide to the first boot.
   *
   * @throws KV66xx for a cluster that kubeadm could not create, KV2201 for a master without a fixed address.
   */
  public bindDistribution(context: ClusterContext, input: DistributionInput): DistributionPlan {
    const secrets = { ...this.props.secrets };
    placeSecrets({ ...this.props, secrets }, context.chart.node.path, 'distribution');
    const wanted = this.planOf(context, input);
    const controlPlane = controlPlaneOf(wanted);
    throwIfProblems(context.chart, validateCluster(wanted, controlPlane));
    reportCluster(context.chart, wanted, controlPlane, context.deployed !== undefined);
    this.settingsSource = () => kubeadmSettings(wanted);
    const plan = this.nextPlanOf(context, input, wanted);
    const backup = addEtcdBackup(context.chart, plan.input, plan.props);
    if (backup !== undefined && input.etcd?.backup === undefined) markDefaultBackup(context.chart, backup);
    setClusterEtcd(context.chart, () => etcdOfBackup(plan.input, plan.props));
    addPlannedHosts(context.chart, plan);
    checkOwnCorefile(context.chart, plan.props);
    const ca = this.props.secrets.kubernetesCa.certificate;
    return {
      machines: this.machines(context, plan, plan === wanted ? controlPlane : controlPlaneOf(plan)),
      ca,
      steps: joinSteps(context, plan, addMarkNodes(context, plan)),
      isRunning: this.props.phase === 'steady',
      _audit: wanted.input.audit,
      _metricsPorts: metricsPorts(plan),
      _flannel: this.props.network._isFlannel ? (this.props.network.text ?? this.props.network.path) : undefined,
      _podTransport: calicoSettings(this.props.network)?.transport,
      ...(input.etcd?.external === undefined && { etcdQuota: etcdQuota(this.props.extraArgs?.etcd ?? {}) }),
    };
  }

  /** The runbooks for the masters and their etcd. */
  public operations(context: ClusterContext, input: DistributionInput): readonly RunbookFile[] {
    const plan = this.formerPlanOf(context, input, this.planOf(context, input));
    return [...clusterRunbooks(plan, context.deployed), ...rebootingHostsFile(context.chart, plan)];
  }

  /** The runbooks for a change of the masters, the version, or the settings of the control plane. */
  public changePlans(context: ClusterContext, input: DistributionInput): readonly (Plan | Refusal)[] {
    return plansOf(context, this.nextPlanOf(context, input));
  }

  /** What the lock records: the version, and settings that cannot change in a running cluster. */
  public describe(context: ClusterContext, input: DistributionInput): ClusterDescription {
    const { deployed } = context;
    const plan = this.nextPlanOf(context, input);
    const keyNumbers = [this.props.encryptionKeyNumber ?? 1, plan.formerKey?.number ?? 1];
    const description = {
      ...describeCluster(plan, deployed),
      _normalize: withStandardSource(this.props.secrets, keyNumbers),
    };
    if (!limitsAnonymous(this.props)) return description;
    const isPostponed =
      deployed !== undefined &&
      mayLackAnonymousLimit(deployed) &&
      !this.changePlans(context, input).some(
        (plan) => !isRefusal(plan) && SETS_ANONYMOUS_LIMIT.includes(plan.operation),
      );
    return isPostponed ? withUnknownAnonymousLimit(description) : withAnonymousLimit(description);
  }

  /** The cluster after its next change. */
  private nextPlanOf(
    context: ClusterContext,
    input: DistributionInput,
    plan = this.planOf(context, input),
  ): ClusterPlan {
    return postponeDefaults(plan, this.formerPlanOf(context, input, plan), (next) => plansOf(context, next));
  }

  /** The cluster without the new defaults that it does not have yet. */
  private formerPlanOf({ deployed }: ClusterContext, { audit }: DistributionInput, plan: ClusterPlan): ClusterPlan {
    return withoutNewDefaults(plan, { ...this.props, audit }, deployed);
  }

  /** The cluster that the program describes, with all defaults. */
  private planOf(context: ClusterContext, options: DistributionInput): ClusterPlan {
    const { deployed } = context;
    const props = withDefaultProps(this.props, deployed);
    const input = withDefaultOptions(context, options, props);
    const { encryption, encryptionKeyNumber = 1 } = props;
    const layout = layoutOf(context, input);
    const given = withVerifiableCa(props.clientCa === 'signing' ? withSingleCas(props.secrets) : props.secrets, layout);
    const plan = {
      ...layout,
      hosts: hostsWithGroupOptions(input.hosts),
      hardening: hardeningOf(props, exemptionsForBackup(context, input)),
      hasSigningCa: true,
      choices: choicesOf(context, input, this.props),
      props: {
        ...withDefaultSoftware(context.chart, props, input),
        secrets: requireKnownKeys(given, deployed?.keys, encryptionKeyNumber),
      },
    };
    const number = deployed && recordedKeyNumber(deployed);
    if (number === undefined || number === encryptionKeyNumber || encryption === 'none') return plan;
    return { ...plan, formerKey: { number, key: requireKnownKeys(given, deployed?.keys, number).encryptionKey } };
  }

  /** Builds the parts of all hosts, and the accompanying files for operators. */
  private machines(context: ClusterContext, plan: ClusterPlan, controlPlane: ControlPlane): readonly HostParts[] {
    const files = new Construct(context.chart, 'kubeadm');
    const { secrets, encryption, encryptionKeyNumber = 1 } = plan.props;
    const certificates = caCertificates(secrets, plan.input.etcd?.external === undefined);
    // `kvorum accept` copies this file into the lock.
    const keys = new OutputFile(files, 'keys', {
      path: `${context.folder}/keys.json`,
      content: keyDigests(secrets, certificates, encryptionKeyNumber),
    });
    keys._findWarnings = (digests) =>
      changedCertificates(context.deployed?.keys, JSON.parse(digests) as KeyDigests).map((file) => ({
        type: CHANGES.otherCertificate,
        scope: context.chart,
        details: { message: `${file} differs from the certificate that the running cluster has` },
      }));
    if (context._hasRunbooks !== false) {
      const content = listCaCertificates(secrets, plan.input.etcd?.external === undefined);
      new OutputFile(files, 'ca-list', { path: `${context.folder}/${CA_LIST_FILE}`, content });
    }
    if (encryption !== 'none' && context._hasRunbooks !== false && plan.input.etcd?.external === undefined) {
      const content = listEncryptionKeys(secrets, encryptionKeyNumber);
      new OutputFile(files, 'key-list', { path: `${context.folder}/${KEY_LIST_FILE}`, content });
    }
    if (plan.formerKey !== undefined) {
      // The runbook reads the key from this file, so that running masters get the same key as new ones.
      new OutputFile(files, 'new-key', { path: `${context.folder}/encryption-key`, content: secrets.encryptionKey });
    }
    const forRunbooks = withoutManualChanges(plan, context.deployed);
    const delivered = context.deployed === undefined ? [] : deliveredFiles(forRunbooks, context.deployed);
    for (const [i, { source, content }] of delivered.entries()) {
      // The runbook reconfigure-control-plane copies it to the masters. Even plain text may hold credentials.
      new OutputFile(files, `changed-file-${i}`, { path: `${context.folder}/${source}`, content, mode: 0o600 });
    }
    for (const [name, content] of creationFiles(plan, controlPlane, context.deployed !== undefined)) {
      new OutputFile(files, `create-${name}`, { path: `${context.folder}/create/${name}`, content });
    }
    if (hasApplyScript(plan)) {
      new OutputFile(files, 'apply', {
        path: `${context.folder}/${applyScriptPath(plan)}`,
        content: renderApplyScript(plan, controlPlane, manualFiles(forRunbooks)),
        mode: 0o755,
      });
      new OutputFile(files, 'ca', { path: `${context.folder}/ca.crt`, content: secrets.kubernetesCa.certificate });
    }
    const notes = plan.input.infrastructure?._bootNotes?.(context);
    const renderGuide = usesInstaller(plan) ? renderInstallGuide : renderBootGuide;
    const guide = FileContent.lazy(() => renderGuide(plan, join('dist', context._manifestsFolder ?? '.'), notes));
    new OutputFile(files, 'boot', { path: `${context.folder}/BOOT.md`, content: guide });
    const images = clusterImages(plan).map((image) => `${image}\n`);
    const temporary = upgradeImages(plan, context.deployed?.version).map((image) => `${image}\n`);
    const imageList = new OutputFile(files, 'images', {
      path: `${context.folder}/images.txt`,
      content: [...images, ...temporary].join(''),
    });
    imageList._recordedContent = images.join('');
    const write = (host: string, name: string, content: string | SecretValue): void => {
      new OutputFile(files, `${host}-${name}`, { path: `${context.folder}/hosts/${host}/${name}`, content });
    };
    for (const { host, name, text } of balancerFiles(plan)) write(host, name, text);
    const shared = createSharedHostParts(plan, controlPlane);
    const mirrorParts = balancerMirrorParts(plan);
    return plan.hosts.map((host) => {
      const membership = new Membership({ plan, host, controlPlane });
      write(host.name, 'kubeadm.yaml', membership.configuration);
      return { host: host.name, parts: [...hostParts(plan, host, shared), ...mirrorParts(host.name), membership] };
    });
  }
}

function plansOf(context: ClusterContext, plan: ClusterPlan): readonly (Plan | Refusal)[] {
  return changePlans(plan, context.deployed!, plan.input.infrastructure?._machineChanges?.(context));
}
