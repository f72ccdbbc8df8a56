import { AuditPolicy } from '../../audit/policy';
import { changedFields } from '../../changes/compare/recorded-fields';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { STORED } from '../../changes/lock/stored-values';
import { toYaml } from '../../core/output/yaml';
import { isPlain } from '../../core/schema/type-guards';
import { recordedHosts } from '../../roles/runbook-hosts';
import { coreDnsOptions, kubeProxyFields } from '../configuration/addon-settings';
import { filesOfLaterVersions, laterFiles } from '../configuration/api-server';
import { clusterConfiguration, controlPlaneOf } from '../configuration/cluster-configuration';
import { fileFlag, mergeSettings } from '../configuration/component';
import { SCHEDULER_FILE, SCHEDULER_VOLUME } from '../configuration/kube-scheduler-configuration';
import { kubeletFlags } from '../configuration/kubelet-settings';
import { KubernetesVersion } from '../facts/kubernetes-version';
import { PATCHES } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmProps } from '../props/kubeadm-props';
import type { AcceptedSettings, AddonSettings, InstalledControlPlane } from '../runbooks/settings/accepted';
import { ANONYMOUS_FIELD } from './anonymous-requests';
import { describeCluster, HARDENING_FIELD, recordedServers, SIGNING_CA_FIELD } from './describe-cluster';
import { hostChangesOf } from './host-setup';
import { recordedFiles, recordedProp } from './recorded-props';

/**
 * The control plane without the changes that are not accepted yet.
 *
 * @param deployed Undefined if there is no lock. The program then describes the cluster.
 */
export function installedControlPlane(plan: ClusterPlan, deployed: ClusterRecord | undefined): InstalledControlPlane {
  const accepted = deployed === undefined ? plan : acceptedPlan(plan, deployed);
  const upgraded = { ...accepted, props: { ...accepted.props, kubernetesVersion: plan.props.kubernetesVersion } };
  const program = { ...plan, props: plan.programProps ?? plan.props };
  return {
    accepted: settingsOf(accepted, deployed, filesOfLaterVersions(accepted.props)),
    upgraded: settingsOf(upgraded, deployed, []),
    laterFiles: laterFiles(upgraded.props),
    wanted: settingsOf(program, deployed, []),
    wantedAddons: addonsOf(plan.props),
    state: stateOf(program, deployed),
    choices: plan.choices,
    hostChanges: deployed && hostChangesOf(plan, changedProps(plan, deployed)),
  };
}

function stateOf(plan: ClusterPlan, deployed: ClusterRecord | undefined): InstalledControlPlane['state'] {
  if (deployed === undefined) return 'not locked';
  return changedProps(plan, deployed).length === 0 ? 'accepted' : 'changing';
}

/** The keys of the fields of `Kubeadm` that differ from the lock. */
export function changedProps(plan: ClusterPlan, deployed: ClusterRecord): readonly string[] {
  const { fields = {}, tracked } = describeCluster(plan, deployed);
  return changedFields(deployed, { fields, tracked }).filter(
    (key) => key.startsWith('kubeadm ') && key !== ANONYMOUS_FIELD,
  );
}

function settingsOf(
  plan: ClusterPlan,
  deployed: ClusterRecord | undefined,
  optionalFiles: readonly string[],
): AcceptedSettings {
  const { scheduler: extenders = [], etcd } = plan.input;
  // The lock has the scheduler's file only as a part of the machine configs, which may never reach a running master.
  const hasExtenders = extenders.length > 0 || deployed?.machines?.[SCHEDULER_FILE] !== undefined;
  const controlPlane = controlPlaneOf({ ...plan, input: { ...plan.input, scheduler: [] } });
  const scheduler = mergeSettings([
    ...(hasExtenders ? [fileFlag('config', SCHEDULER_VOLUME, SCHEDULER_FILE, '')] : []),
    controlPlane.scheduler,
  ]);
  const external = etcd?.external?.kubeadm;
  const servers = deployed === undefined ? external?.endpoints : recordedServers(deployed);
  return {
    configuration: toYaml({
      ...clusterConfiguration(plan, { ...controlPlane, scheduler }),
      ...(external && { etcd: { external: { ...external, endpoints: inOrderOf(external.endpoints, servers) } } }),
    }),
    patches: PATCHES,
    addons: addonsOf(plan.props),
    kubeletFlags: kubeletFlags(plan.props),
    optionalFiles: [...optionalFiles, ...(hasExtenders ? [SCHEDULER_FILE] : [])],
  };
}

function addonsOf(props: KubeadmProps): AddonSettings {
  return { kubeProxy: kubeProxyFields(props), coreDns: coreDnsOptions(props) };
}

/** The lock sorts keys and some lists. The manifests have the program's order, and another one would restart components. */
function inOrderOf(planned: unknown, recorded: unknown): unknown {
  const sort = <T>(order: readonly T[], items: readonly T[]): readonly T[] => [
    ...new Set([...order.filter((item) => items.includes(item)), ...items]),
  ];
  if (Array.isArray(planned) && Array.isArray(recorded)) return sort(planned, recorded);
  if (!isPlain(planned) || !isPlain(recorded)) return recorded;
  const keys = sort(Object.keys(planned), Object.keys(recorded));
  return Object.fromEntries(keys.map((key) => [key, inOrderOf(planned[key], recorded[key])]));
}

/** The plan with the lock's values. It is only good for flags and volumes, because the lock has no file contents. */
function acceptedPlan(plan: ClusterPlan, deployed: ClusterRecord): ClusterPlan {
  const { fields, version } = deployed;
  const { unread } = plan.choices;
  const hasAudit = fields['kubeadm audit']?.value !== STORED.none;
  return {
    ...plan,
    masters: recordedHosts(deployed, 'master'),
    hardening:
      Object.hasOwn(fields, HARDENING_FIELD) || unread.includes('hardening') ? { exemptNamespaces: [] } : undefined,
    hasSigningCa: Object.hasOwn(fields, SIGNING_CA_FIELD),
    input: { ...plan.input, audit: hasAudit ? (plan.input.audit ?? AuditPolicy.recommended()) : undefined },
    props: {
      ...plan.props,
      ...Object.fromEntries(
        RECORDED_PROPS.map((name) => [name, inOrderOf(plan.props[name], recordedProp(deployed, name))]),
      ),
      ...(version !== undefined && { kubernetesVersion: KubernetesVersion.of(version) }),
      ...(unread.includes('clientCa') && { clientCa: plan.props.clientCa }),
      files: recordedFiles(deployed),
    },
  };
}

/** The props of kubeadm's configuration that can change in a running cluster, in addition to `files`. */
const RECORDED_PROPS: readonly (keyof KubeadmProps)[] = [
  'apiServerProxy',
  'auditLog',
  'certSANs',
  'coreDns',
  'clientCa',
  'drainWatches',
  'encryption',
  'exposeMetrics',
  'extraArgs',
  'featureGates',
  'folders',
  'kubeProxy',
  'nodeFailure',
  'oidc',
];
