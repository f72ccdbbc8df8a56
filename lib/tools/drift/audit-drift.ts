import { AuditPolicy } from '../../audit/policy';
import { keyOfObject } from '../../changes/lock/object-keys';
import { toStoredPolicy } from '../../changes/lock/shown-values';
import { withChangedRules } from '../../changes/rows/audit-rules';
import type { DraftRow } from '../../changes/target';
import { KvorumError } from '../../core/errors/error';
import { fieldAt, stringAt } from '../../core/schema/fields-at';
import { withAuditSwitch } from '../../deckhouse/changes/audit-row';
import { AUDIT_OBJECT } from '../../deckhouse/changes/object-effects';
import { AUDIT_SECRET } from '../../deckhouse/rules/audit';
import type { ClusterObject } from '../system/kubectl';

/**
 * Adds to the drift of Deckhouse's audit policy what a plan would show. Other rows are unchanged.
 *
 * @param manifests All objects of the program.
 */
export function reviseAuditDrift(
  row: DraftRow,
  { live, applied }: Readonly<Record<'live' | 'applied', ClusterObject>>,
  manifests: readonly ClusterObject[],
): DraftRow {
  if (row.target.name !== AUDIT_OBJECT) return row;
  const module = manifests.find((one) => keyOfObject(one) === 'ModuleConfig/control-plane-manager');
  // Without the field in the program, the cluster may still have it from somebody else.
  const isEnabled = fieldAt(module, 'spec', 'settings', 'apiserver', 'auditPolicyEnabled');
  const revised = withAuditSwitch(row, typeof isEnabled === 'boolean' ? isEnabled : undefined);
  if (row.property !== `data."${AUDIT_SECRET.key}"`) return revised;
  const [before, after] = [readPolicy(live), readPolicy(applied)];
  return before === undefined ? revised : withChangedRules(revised, before, after);
}

/** Undefined unless the Secret has a valid policy, so that no other value of a Secret is shown. */
function readPolicy(secret: ClusterObject): readonly unknown[] | undefined {
  const text = Buffer.from(stringAt(secret, 'data', AUDIT_SECRET.key) ?? '', 'base64').toString();
  try {
    return toStoredPolicy(AuditPolicy.fromYaml(text).spec);
  } catch (e) {
    if (KvorumError.isKvorumError(e)) return undefined;
    throw e;
  }
}
