/** The defaults of `Kubeadm` that a running cluster may lack, because an earlier release has created it. */
import { AuditPolicy } from '../../audit/policy';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { STORED } from '../../changes/lock/stored-values';
import { isUnknown } from '../../changes/lock/unknown-parts';
import { defaultJobNamespace, JOB_NAMESPACE, staysInChartNamespace } from '../../etcd/jobs/job-namespace';
import type { ClusterContext } from '../../roles/cluster-context';
import type { DistributionInput } from '../../roles/roles';
import { BACKUP_ID } from '../configuration/etcd-backup';
import type { Choices, RiskyProp } from '../facts/risky-defaults';
import { RISKY_PROPS } from '../facts/risky-defaults';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmProps } from '../props/kubeadm-props';
import { withoutAuditUpdate } from './audit-update';
import { HARDENING_FIELD, SIGNING_CA_FIELD } from './describe-cluster';
import { recordedProp } from './recorded-props';

/** Whether a cluster has the safe value of such a prop. One that was adopted unread is taken to match its output. */
function hasSafeValue(deployed: ClusterRecord | undefined, name: RiskyProp): boolean {
  return (
    deployed === undefined ||
    Object.hasOwn(deployed.fields, `kubeadm ${name}`) ||
    isUnknown(deployed, `kubeadm ${name}`)
  );
}

/** Fills in the defaults of the props. */
export function withDefaultProps(props: KubeadmProps, deployed: ClusterRecord | undefined): KubeadmProps {
  return {
    ...props,
    hardening: props.hardening ?? hasSafeValue(deployed, 'hardening'),
    clientCa: props.clientCa ?? (hasSafeValue(deployed, 'clientCa') ? 'signing' : 'chain'),
    certificateRenewal: props.certificateRenewal ?? true,
    drainWatches: props.drainWatches ?? true,
  };
}

/** Fills in the audit policy and the backup. */
export function withDefaultOptions(
  { chart }: ClusterContext,
  input: DistributionInput,
  props: KubeadmProps,
): DistributionInput {
  const { audit, etcd, turnedOff = [] } = input;
  const hasAudit = !turnedOff.includes('audit') && !hasOwnAudit(props);
  // The chart's namespace may have other Pods, which must not become exempt from Pod Security unasked.
  const backup = etcd?.backup ?? (staysInChartNamespace(chart, BACKUP_ID) ? {} : { namespace: JOB_NAMESPACE });
  return {
    ...input,
    audit: audit ?? (hasAudit ? AuditPolicy.recommended() : undefined),
    etcd: turnedOff.includes('etcd.backup') ? etcd : { ...etcd, backup },
  };
}

function hasOwnAudit({ files = [] }: KubeadmProps): boolean {
  return files.some(({ flag }) => flag === 'audit-policy-file');
}

/** The namespace of the cluster's backup. Undefined if it has none. */
function backupNamespace({ chart }: ClusterContext, { etcd }: DistributionInput): string | undefined {
  if (etcd?.backup === undefined) return undefined;
  const { namespace, name = BACKUP_ID } = etcd.backup;
  return namespace ?? defaultJobNamespace(chart, name) ?? chart.namespace ?? 'default';
}

/** The namespaces that are exempt from Pod Security for the backup. `default` is one only if it is exempt already. */
export function exemptionsForBackup(context: ClusterContext, input: DistributionInput): readonly string[] {
  const namespace = backupNamespace(context, input);
  const exempt = context.deployed?.fields[`${HARDENING_FIELD}.exemptNamespaces`]?.value;
  const isAllowed = namespace !== 'default' || (Array.isArray(exempt) && exempt.includes(namespace));
  return namespace !== undefined && isAllowed ? [namespace] : [];
}

/**
 * The plan without the harmless defaults that need a runbook, and that the cluster does not have yet.
 *
 * @param given The props and options as the program has them.
 */
export function withoutNewDefaults(
  plan: ClusterPlan,
  given: Pick<KubeadmProps, 'certificateRenewal' | 'drainWatches' | 'auditLog'> & Pick<DistributionInput, 'audit'>,
  deployed: ClusterRecord | undefined,
): ClusterPlan {
  if (deployed === undefined) return plan;
  const switches = (['certificateRenewal', 'drainWatches'] as const).filter(
    (name) => given[name] === undefined && recordedProp(deployed, name) !== true,
  );
  const lacksAudit =
    plan.input.audit !== undefined &&
    (given.audit ?? given.auditLog) === undefined &&
    recordedProp(deployed, 'audit') === STORED.none;
  const lacksSigningCa = !Object.hasOwn(deployed.fields, SIGNING_CA_FIELD) && plan.props.clientCa !== 'signing';
  if (switches.length === 0 && !lacksAudit && !lacksSigningCa) return withoutAuditUpdate(plan, deployed);
  const former = {
    ...plan,
    hasSigningCa: !lacksSigningCa,
    input: { ...plan.input, ...(lacksAudit && { audit: undefined }) },
    props: { ...plan.props, ...Object.fromEntries(switches.map((name) => [name, false])) },
  };
  return withoutAuditUpdate(former, deployed);
}

/** What a cluster's program has left to the defaults, and what the cluster has instead. */
export function choicesOf(context: ClusterContext, input: DistributionInput, given: KubeadmProps): Choices {
  const { deployed, chart } = context;
  const defaulted = RISKY_PROPS.filter((name) => given[name] === undefined);
  const isNamed = (input.etcd?.backup?.namespace ?? chart.namespace) !== undefined;
  return {
    defaulted,
    unread: defaulted.filter((name) => deployed !== undefined && isUnknown(deployed, `kubeadm ${name}`)),
    lacking: [
      ...defaulted.filter((name) => !hasSafeValue(deployed, name)),
      ...(!isNamed && backupNamespace(context, input) === 'default' ? (['backupNamespace'] as const) : []),
    ],
  };
}
