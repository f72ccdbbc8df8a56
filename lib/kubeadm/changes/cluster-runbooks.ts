import type { MastersOfCluster } from '../../changes/compare/changed-masters';
import { hasOtherMasters, movedMasters } from '../../changes/compare/changed-masters';
import { changedFields } from '../../changes/compare/recorded-fields';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { parseKey } from '../../changes/lock/object-keys';
import { toYaml } from '../../core/output/yaml';
import type { FieldChange } from '../../core/schema/schema';
import type { ClusterDescription } from '../../roles/cluster-description';
import type { MachineChanges } from '../../roles/machine-changes';
import { plannedHosts, recordedHosts } from '../../roles/runbook-hosts';
import { OPERATIONS } from '../../runbooks/codes';
import type { RunbookFile } from '../../runbooks/file';
import type { RunbookHost } from '../../runbooks/host';
import type { Plan } from '../../runbooks/plan';
import type { Refusal } from '../../runbooks/refusal';
import { createRejection, isRefusal } from '../../runbooks/refusal';
import { safeClusterName } from '../../topology/cluster-name';
import { limitsAnonymous } from '../configuration/authentication';
import { clusterConfiguration, controlPlaneOf } from '../configuration/cluster-configuration';
import { BACKUP_ID } from '../configuration/etcd-backup';
import { KubernetesVersion } from '../facts/kubernetes-version';
import { PATCHES } from '../facts/paths';
import { balancersOfMasters } from '../hosts/balancers';
import { hostUpdatesOf } from '../hosts/host-updates';
import { isUpdatedByRunbook } from '../hosts/reboots';
import { applyScriptPath } from '../installer/apply-script';
import type { ClusterLayout, ClusterPlan } from '../props/cluster-plan';
import { workersOf } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import type { KubeadmRunbooksProps } from '../runbooks/cluster';
import { hardenCluster } from '../runbooks/hardening/harden-cluster';
import type { UpgradeKubernetesProps } from '../runbooks/kubeadm-runbooks';
import { KubeadmRunbooks } from '../runbooks/kubeadm-runbooks';
import type { ReconfigureControlPlaneProps } from '../runbooks/reconfigure-control-plane';
import type { NewFile } from '../runbooks/steps/new-files';
import { changedProps, installedControlPlane } from './accepted-control-plane';
import { adoptionOf } from './adopt-hardening';
import { ANONYMOUS_FIELD, mayLackAnonymousLimit } from './anonymous-requests';
import { deliveredFiles } from './changed-files';
import { describeCluster, HARDENING_FIELD, recordedKeyNumber, recordedServers } from './describe-cluster';
import { manualFiles, withoutManualChanges } from './manual-settings';
import { hostsInOtherZones } from './moved-hosts';
import { acceptedMarks, wantedMarks } from './node-settings';

/**
 * The runbooks of a cluster. An external etcd has its own runbooks.
 *
 * @param deployed The cluster as recorded in the lock, which the runbooks describe until a change is accepted.
 */
export function clusterRunbooks(program: ClusterPlan, deployed: ClusterRecord | undefined): readonly RunbookFile[] {
  const plan = withoutManualChanges(program, deployed);
  const runbooks = runbooksOf(plan, deployed);
  const rollback = deployed && rollbackPlan(plan, deployed, runbooks);
  return [...runbooks.files(), ...(rollback === undefined || isRefusal(rollback) ? [] : rollback.files())];
}

/** The changes whose runbooks can follow a rollback, because they change none of the files and settings that it needs. */
const AFTER_ROLLBACK = /^kubeadm (kubernetesVersion|encryptionKeyNumber)$/;

/**
 * The runbook that gives the control plane the settings of the lock, for example after an interrupted change was reverted.
 * Undefined if the program has other settings, because only the program has the contents of files.
 */
function rollbackPlan(
  plan: ClusterPlan,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): Plan | Refusal | undefined {
  if (!changedProps(plan, deployed).every((key) => AFTER_ROLLBACK.test(key))) return undefined;
  const { configuration } = runbooks._cluster.controlPlane!.accepted;
  return runbooks._reconfigureWithFiles({ ...programSettings(plan), configuration }, deliveredFiles(plan, deployed));
}

/**
 * The runbooks that bring the deployed cluster to the state in the program. The version comes first, because new
 * machines get the new version. Then come the settings, the masters, the external etcd members, the hosts that move,
 * and the workers to remove.
 */
export function changePlans(
  program: ClusterPlan,
  deployed: ClusterRecord,
  machines?: MachineChanges,
): readonly (Plan | Refusal)[] {
  const plan = withoutManualChanges(program, deployed);
  const runbooks = runbooksOf(plan, deployed);
  const [manualFile] = manualFiles(plan);
  if (manualFile !== undefined && masterPlans(plan, deployed, runbooks).length > 0) {
    const reason = `a new master would get another ${manualFile} than the running ones`;
    return [createRejection(OPERATIONS.notServed, reason, 'make these changes one at a time')];
  }
  const plans = [
    ...versionPlans(plan, deployed, runbooks),
    ...(hardeningPlans(plan, deployed, runbooks) ?? settingsPlans(plan, deployed, runbooks)),
    ...(plan.formerKey === undefined
      ? []
      : [runbooks.rotateEncryptionKey({ to: plan.props.encryptionKeyNumber ?? 1 })]),
    ...hostPlans(plan, deployed, runbooks),
    ...(machines?.hasLostMasters === true ? [runbooks.replaceMaster()] : []),
    ...(machines?.procedures(runbooks._cluster) ?? []).map((procedure) => runbooks._plan(procedure)),
  ];
  // A missing flag waits for other changes, which may be urgent.
  const addsFlag =
    plans.length === 0 &&
    limitsAnonymous(plan.props) &&
    mayLackAnonymousLimit(deployed) &&
    changedSettings(describeCluster(plan, deployed), deployed).length === 0;
  return addsFlag ? [runbooks._reconfigureWithFiles(programSettings(plan), deliveredFiles(plan, deployed))] : plans;
}

/** The runbooks for changed masters, etcd servers and zones, and for removed workers. */
export function hostPlans(
  plan: ClusterLayout,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] {
  return [
    ...masterPlans(plan, deployed, runbooks),
    ...etcdPlans(plan, deployed, runbooks),
    ...movePlans(plan, deployed, runbooks),
    ...workerPlans(plan, deployed, runbooks),
  ];
}

function workerPlans(
  { hosts }: ClusterLayout,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] {
  const staying = new Set(hosts.map(({ name }) => name));
  const nodes = recordedHosts(deployed, 'worker').flatMap(({ name }) => (staying.has(name) ? [] : [name]));
  return nodes.length === 0 ? [] : [runbooks.removeNodes({ nodes })];
}

function etcdPlans(
  { input }: ClusterLayout,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] {
  const to = input.etcd?.external?.endpoints ?? [];
  const had = recordedServers(deployed);
  // The comparison with the lock rejects a switch between local and external etcd.
  if (to.length === 0 || had.length === 0) return [];
  if (to.length === had.length && to.every((server) => had.includes(server))) return [];
  return [runbooks.changeEtcdServers({ to })];
}

function versionPlans(
  { props }: ClusterPlan,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] {
  const { kubernetesVersion, programs, coreDns, ignorePreflightErrors = [], maxUnavailable = 1 } = props;
  // Only packages and images write to /usr/bin.
  const folder = programs.directory === '/usr/bin' ? {} : { programs: programs.directory };
  const ignored = [...(coreDns === false ? WITHOUT_COREDNS.ignorePreflightErrors : []), ...ignorePreflightErrors];
  const upgrade = { to: kubernetesVersion.version, patches: PATCHES, ignorePreflightErrors: ignored, maxUnavailable };
  return upgradePlans({ ...upgrade, ...folder }, deployed, runbooks);
}

/** kubeadm checks the CoreDNS version even if it has not installed CoreDNS. */
export const WITHOUT_COREDNS = { ignorePreflightErrors: ['CoreDNSUnsupportedPlugins', 'CoreDNSMigration'] };

/** The runbook for another version. */
export function upgradePlans(
  props: UpgradeKubernetesProps,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly Plan[] {
  if (props.to === deployed.version) return [];
  const upgrade = runbooks.upgradeKubernetes(props);
  // The comparison with the lock has already rejected these versions.
  return isRefusal(upgrade) ? [] : [upgrade];
}

/**
 * Settings that reach a running cluster through manifests, certificates, the audit policy and the add-ons' ConfigMaps.
 */
const IN_MANIFESTS =
  /^kubeadm (apiServerProxy|audit|auditLog|certificateRenewal|certSANs|clientCa|coreDns|drainWatches|endpointNames|exposeMetrics|extraArgs\.etcd|folders|kubeProxy|localEtcd|nodeFailure|signingCa|featureGates|(extraArgs\.)?(apiServer|controllerManager|scheduler))\b/;

/** Settings that reach running masters through the API server's files. */
const IN_FILES = /^kubeadm (files|fileContents|oidc)\b/;

function settingsPlans(
  plan: ClusterPlan,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] {
  return reconfigurePlans(
    plan,
    describeCluster(plan, deployed),
    programSettings(plan),
    deployed,
    runbooks,
    deliveredFiles(plan, deployed),
  );
}

function programSettings(plan: ClusterPlan): ReconfigureControlPlaneProps {
  const audit = plan.input.audit?.forApiServer();
  return {
    configuration: toYaml(clusterConfiguration(plan, controlPlaneOf(plan))),
    ...(audit === undefined ? {} : { auditPolicy: { path: audit.path, content: audit.content } }),
    patches: PATCHES,
  };
}

/** The runbook for the option `hardening`. Undefined if that has not changed. */
function hardeningPlans(
  plan: ClusterPlan,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] | undefined {
  const { fields = {}, tracked } = describeCluster(plan, deployed);
  const changed = changedFields(deployed, { fields, tracked }).filter((key) => key !== ANONYMOUS_FIELD);
  if (!changed.some((key) => key.startsWith(HARDENING_FIELD))) return undefined;
  // The comparison with the lock rejects turning it off.
  if (plan.hardening === undefined) return Object.hasOwn(deployed.fields, HARDENING_FIELD) ? [] : undefined;
  // The new manifests would have these changes, but the masters would lack their files or binaries.
  const other = changed.find((key) => IN_CONFIGURATION.includes((fields[key] ?? deployed.fields[key])!.change));
  if (other !== undefined) {
    const reason = `hardening cannot change together with ${other.replace('kubeadm ', '')}`;
    return [createRejection(OPERATIONS.notServed, reason, 'make these changes one at a time')];
  }
  const controlPlane = controlPlaneOf(plan);
  const procedure = hardenCluster(runbooks._cluster, {
    ...adoptionOf(plan, controlPlane),
    configuration: toYaml(clusterConfiguration(plan, controlPlane)),
    patches: PATCHES,
    isHardened: Object.hasOwn(deployed.fields, HARDENING_FIELD),
  });
  return [runbooks._plan(procedure)];
}

/** The changes that other runbooks make to the kubeadm configuration. */
const IN_CONFIGURATION: readonly FieldChange[] = [
  'is set when the cluster is made',
  'upgrades Kubernetes',
  'changes the members of etcd',
];

/** The runbook for changed settings, if it can apply all of them to the masters. */
export function reconfigurePlans(
  plan: ClusterLayout,
  description: ClusterDescription,
  settings: ReconfigureControlPlaneProps,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
  files?: readonly NewFile[],
): readonly (Plan | Refusal)[] {
  const changed = changedSettings(description, deployed);
  const canApply = (key: string): boolean => IN_MANIFESTS.test(key) || (files !== undefined && IN_FILES.test(key));
  if (changed.length === 0 || !changed.every(canApply)) return [];
  // The settings include the external etcd members, whose change has its own order of steps.
  if (etcdPlans(plan, deployed, runbooks).length > 0) return [];
  return [
    runbooks._reconfigureWithFiles(
      { ...settings, newCertificates: changed.some((key) => /(?:certSANs|endpointNames)$/.test(key)) },
      files ?? [],
    ),
  ];
}

function changedSettings({ fields = {}, tracked }: ClusterDescription, deployed: ClusterRecord): readonly string[] {
  return changedFields(deployed, { fields, tracked }).filter(
    (key) =>
      key !== ANONYMOUS_FIELD && (fields[key] ?? deployed.fields[key])?.change === 'is set when the cluster is made',
  );
}

function masterPlans(
  plan: ClusterLayout,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] {
  const membersOf = (hosts: readonly { readonly name: string; readonly address: string }[]): MastersOfCluster => ({
    count: hosts.length,
    masters: new Map(hosts.map(({ name, address }) => [name, address])),
    arbiter: undefined,
  });
  const { masters } = plan;
  const before = membersOf(recordedHosts(deployed, 'master'));
  const after = membersOf(masters);
  if (hasOtherMasters(before, after)) return [runbooks.scaleMasters({ to: masters })];
  const moving = new Set(hostsThatMove(plan, deployed).map(({ name }) => name));
  return movedMasters(before, after).some(({ name }) => !moving.has(name)) ? [runbooks.replaceMaster()] : [];
}

function movePlans(
  plan: ClusterLayout,
  deployed: ClusterRecord,
  runbooks: KubeadmRunbooks,
): readonly (Plan | Refusal)[] {
  const to = hostsThatMove(plan, deployed);
  return to.length === 0 ? [] : [runbooks.moveHosts({ to: to.map(({ name, address }) => ({ name, address })) })];
}

/** The hosts that move to another zone, with their new addresses. */
function hostsThatMove({ hosts }: ClusterLayout, deployed: ClusterRecord): readonly RunbookHost[] {
  const wanted = hosts.map(
    ({ name, role, zone, address }) => [name, { role, zone, address: address.ifFixed }] as const,
  );
  return hostsInOtherZones(deployed.hosts, Object.fromEntries(wanted));
}

/** What the runbooks need to know of any kubeadm cluster, whoever has set up its hosts. */
export function commonRunbookProps(
  plan: ClusterLayout,
  plannedVersion: KubernetesVersion,
  deployed: ClusterRecord | undefined,
): KubeadmRunbooksProps {
  const { name, masters, endpoint, input } = plan;
  const version = deployed?.version === undefined ? plannedVersion : KubernetesVersion.of(deployed.version);
  const external = input.etcd?.external;
  const servers = deployed === undefined ? external?.endpoints : recordedServers(deployed);
  return {
    name: safeClusterName(name),
    kubernetes: version.version,
    etcd: external?.version ?? version.etcd,
    ...(servers === undefined || servers.length === 0 ? {} : { externalEtcd: servers }),
    ...(external !== undefined && hasDeployedBackup(plan, deployed) && { _hasScheduledBackup: true }),
    endpoint: `${endpoint.host}:${endpoint.port}`,
    masters: deployed === undefined ? masters : recordedHosts(deployed, 'master'),
    workers: deployed === undefined ? plannedHosts(workersOf(input.hosts)) : recordedHosts(deployed, 'worker'),
    ...balancersOfMasters(plan),
  };
}

function hasDeployedBackup({ input }: ClusterLayout, deployed: ClusterRecord | undefined): boolean {
  const backup = input.etcd?.backup;
  const objects = Object.keys(deployed?.objects ?? {}).map(parseKey);
  return (
    backup !== undefined && objects.some(({ kind, name }) => kind === 'CronJob' && name === (backup.name ?? BACKUP_ID))
  );
}

function runbooksOf(plan: ClusterPlan, deployed: ClusterRecord | undefined): KubeadmRunbooks {
  const { props, hosts } = plan;
  const machineScript = plan.input.hosts._machineScript;
  const hostUpdates = hostUpdatesOf(plan);
  const cluster: KubeadmRunbooksProps = {
    ...commonRunbookProps(plan, props.kubernetesVersion, deployed),
    joins: 'boot',
    labelsAndTaints: Object.fromEntries(
      hosts.map((host) => [host.name, acceptedMarks(plan, host, deployed) ?? wantedMarks(plan, host)]),
    ),
    prunesLabelsAndTaints: props.extraArgs?.kubelet?.['register-with-taints'] === undefined,
    hasImageArchives: props.imageArchives !== undefined,
    ...(usesInstaller(plan) && { installer: applyScriptPath(plan) }),
    ...(machineScript !== undefined && { _machineScript: machineScript }),
    tokenExpires: props.phase !== 'bootstrap' && props.acceptJoins !== true,
    encryptionKeyNumber: (deployed && recordedKeyNumber(deployed)) ?? props.encryptionKeyNumber ?? 1,
    updatesByRunbook: isUpdatedByRunbook(plan),
    ...(hostUpdates !== undefined && { hostUpdates }),
    ...(typeof props.kubeProxy === 'string' && { kubeProxyMode: props.kubeProxy }),
  };
  return new KubeadmRunbooks(cluster, {}, installedControlPlane(plan, deployed));
}
