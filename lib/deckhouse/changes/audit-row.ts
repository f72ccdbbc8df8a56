import { listShippedPolicies } from '../../audit/shipped-policies';
import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { digestMark, recordedContents } from '../../changes/lock/contents';
import { toStoredPolicy } from '../../changes/lock/shown-values';
import { withChangedRules } from '../../changes/rows/audit-rules';
import type { DraftRow } from '../../changes/target';
import { AUDIT_OBJECT } from './object-effects';

const MODULE = 'ModuleConfig/control-plane-manager';
const SWITCH = 'spec.settings.apiserver.auditPolicyEnabled';
const POLICY = 'stringData."audit-policy.yaml"';

/** Adds the changed rules to the row of the audit policy's Secret, and says whether it is read. Other rows are unchanged. */
export function reviseAuditRow(row: DraftRow, { before, after }: Records): DraftRow {
  if (row.target.name !== AUDIT_OBJECT || after.platform !== 'Deckhouse') return row;
  const switches = [isEnabledIn(before), isEnabledIn(after)];
  const revised = withAuditSwitch(row, switches.includes(true) || (switches.includes(undefined) ? undefined : false));
  return (row.property ?? POLICY) === POLICY ? withChangedRules(revised, policyOf(before), policyOf(after)) : revised;
}

/** @param isEnabled The setting `auditPolicyEnabled`. Undefined if the program does not have the module's settings. */
export function withAuditSwitch(row: DraftRow, isEnabled: boolean | undefined): DraftRow {
  if (isEnabled === undefined || row.effect !== 'restarts the control plane') return row;
  if (isEnabled) return { ...row, note: 'only the API server' };
  return { ...row, effect: 'in place', note: 'nothing restarts, because auditPolicyEnabled is not set' };
}

function isEnabledIn(record: ClusterRecord): boolean | undefined {
  const contents = recordedContents(record, MODULE);
  const value = record.fields[`${MODULE} ${SWITCH}`]?.value ?? contents?.[SWITCH];
  if (typeof value === 'boolean') return value;
  // The settings of an object that the library did not write are a digest.
  return contents === undefined || Object.hasOwn(contents, 'spec.settings.apiserver') ? undefined : false;
}

function policyOf(record: ClusterRecord): readonly unknown[] | undefined {
  if (!Object.hasOwn(record.objects, AUDIT_OBJECT)) return [];
  const digest = recordedContents(record, AUDIT_OBJECT)?.[POLICY];
  const stored = record.auditPolicies?.[String(digest)];
  if (stored !== undefined) return stored;
  const shipped = listShippedPolicies().find((policy) => digestMark(policy.toYaml()) === digest);
  return shipped && toStoredPolicy(shipped.spec);
}
