import type { AuditPolicy } from '../../audit/policy';
import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import { toStoredPolicy } from '../../changes/lock/shown-values';
import { STORED } from '../../changes/lock/stored-values';
import { digestOf } from '../../core/digest';
import { guardedPaths, listGuardedFields } from '../../core/schema/guarded-fields';
import type { AnySchema, FieldChange } from '../../core/schema/schema';
import type { ClusterDescription } from '../../roles/cluster-description';
import type { ClusterLayout, ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import { KUBEADM_PROPS } from '../props/kubeadm-props';
import { networkImages, recordedNetwork } from '../props/network/recorded-network';
import { fileContentFields, unknownFileContents } from './changed-files';
import { INSTALLER_FIELD } from './machine-config-effects';
import { nodeFields } from './node-settings';

/**
 * The property prefix for external etcd members; the member's URL follows it. With one property per member, a plan
 * lists only those that change.
 */
const ETCD_MEMBER = 'etcd.external ';

/** The URLs of the external etcd that a deployed cluster uses; empty if etcd is on the masters. */
export function recordedServers({ fields }: ClusterRecord): readonly string[] {
  const before = `kubeadm ${ETCD_MEMBER}`;
  return Object.keys(fields).flatMap((key) => (key.startsWith(before) ? [key.slice(before.length)] : []));
}

/** The number of the key that encrypts the Secrets of a deployed cluster; undefined if none does. */
export function recordedKeyNumber({ fields }: ClusterRecord): number | undefined {
  if (fields['kubeadm encryption']?.value === 'none') return undefined;
  return Number(fields['kubeadm encryptionKeyNumber']?.value ?? 1);
}

/**
 * Describes a kubeadm cluster: its version, and the values that cannot simply be changed once it runs.
 *
 * @param deployed The cluster in the lock.
 */
export function describeCluster(plan: ClusterPlan, deployed: ClusterRecord | undefined): ClusterDescription {
  const { kubernetesVersion, network, certSANs = [] } = plan.props;
  const given = {
    ...plan.props,
    kubernetesVersion: kubernetesVersion.version,
    network: network.podSubnet,
    certSANs: certSANs.length === 0 ? undefined : [...certSANs].sort(),
  };
  const ofSchema = describeBySchema(plan, KUBEADM_PROPS, given);
  const unread = plan.choices.unread.map((name) => `kubeadm ${name}` as const);
  const fields = {
    ...ofSchema.fields,
    ...endpointFields(plan),
    ...hardeningFields(plan),
    ...(plan.hasSigningCa && {
      [SIGNING_CA_FIELD]: { value: true, change: 'is set when the cluster is made' as const },
    }),
    ...fileContentFields(plan, deployed),
    ...nodeFields(plan),
  };
  const description = {
    ...ofSchema,
    tracked: { kubeadm: [...(ofSchema.tracked?.kubeadm ?? []), 'endpointNames'] },
    fields: Object.fromEntries(Object.entries(fields).filter(([key]) => !unread.some((one) => one === key))),
    _network: recordedNetwork(network),
    _shown: [...(ofSchema._shown ?? []), ...networkImages(network)],
    _unknown: [...unknownFileContents(plan, deployed), ...unread],
    _defaulted: deployed === undefined ? plan.choices.defaulted.map((name) => `kubeadm ${name}`) : [],
  };
  if (!usesInstaller(plan)) return description;
  return {
    ...description,
    tracked: { kubeadm: [...description.tracked.kubeadm, 'installer'] },
    fields: { ...description.fields, [INSTALLER_FIELD]: { value: true, change: 'new machines only' } },
  };
}

/** The other names that the endpoint needs in the API servers' certificates, such as a virtual IP. */
function endpointFields({ endpoint }: ClusterPlan): Readonly<Record<string, RecordedField>> {
  const value = endpoint.certSans.filter((name) => name !== endpoint.host && name !== '127.0.0.1').sort();
  return value.length === 0 ? {} : { 'kubeadm endpointNames': { value, change: 'is set when the cluster is made' } };
}

/** A record has this field if the controller managers sign with `SIGNING_CA_FILE`. The string is stored in locks. */
export const SIGNING_CA_FIELD = 'kubeadm signingCa';

/** The key of the option `hardening` in a record. */
export const HARDENING_FIELD = 'kubeadm hardening';

/** The exempt namespaces are recorded as the API servers get them, because other options add to them. */
function hardeningFields({ hardening }: ClusterPlan): Readonly<Record<string, RecordedField>> {
  if (hardening === undefined) return {};
  const change = 'hardens the cluster';
  return {
    [HARDENING_FIELD]: { value: true, change },
    [`${HARDENING_FIELD}.exemptNamespaces`]: { value: hardening.exemptNamespaces, change },
  };
}

/** The value of an audit policy in a record. */
export function recordedAudit(policy: AuditPolicy | undefined): string {
  return policy === undefined ? STORED.none : digestOf(policy.toYaml(), 12);
}

/** Describes a cluster from the schema of its settings. */
export function describeBySchema(
  { endpoint, input }: ClusterLayout,
  table: AnySchema,
  given: { readonly kubernetesVersion: string },
): ClusterDescription {
  const [fields, paths] = table.type === 'object' ? [listGuardedFields(table, given), guardedPaths(table)] : [[], []];
  const external = input.etcd?.external;
  const others: readonly (readonly [string, unknown, FieldChange])[] = [
    ['endpoint', `${endpoint.host}:${endpoint.port}`, 'refused'],
    ['audit', recordedAudit(input.audit), 'is set when the cluster is made'],
    ['etcd', external === undefined ? STORED.stackedEtcd : STORED.externalEtcd, 'refused'],
    ...(external?.endpoints ?? []).map(
      (url) => [`${ETCD_MEMBER}${url}`, STORED.usedEndpoint, 'changes the members of etcd'] as const,
    ),
  ];
  return {
    version: given.kubernetesVersion,
    tracked: { kubeadm: [...paths, 'endpoint', 'audit', 'etcd'] },
    _shown: input.audit && [{ auditPolicies: { [recordedAudit(input.audit)]: toStoredPolicy(input.audit.spec) } }],
    fields: Object.fromEntries([
      ...fields.map(({ property, value, change }): [string, RecordedField] => [
        `kubeadm ${property}`,
        { value, change },
      ]),
      ...others.map(([property, value, change]): [string, RecordedField] => [`kubeadm ${property}`, { value, change }]),
    ]),
  };
}
