import { needsRunbook } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import type { RecordedField } from '../../changes/lock/cluster-record';
import { isSame } from '../../changes/lock/lock-text';
import type { DraftRow } from '../../changes/target';

const PROPERTY = 'unsavedEdits';

/** Only an import records this field, so the first plan has a row for it. The string is stored in locks. */
export const UNSAVED_EDITS_FIELD = `kubeadm ${PROPERTY}`;

/** The fields of a cluster whose masters run with `count` settings that kubeadm-config lacks. */
export function unsavedEditsFields(count: number): Readonly<Record<string, RecordedField>> {
  return count === 0 ? {} : { [UNSAVED_EDITS_FIELD]: { value: count, change: 'in place' } };
}

/** The other runbooks that store the program's settings. */
const SAVING_RUNBOOKS = ['upgrade-kubernetes', 'reconfigure-control-plane'];

/**
 * Assigns the row of unsaved edits to the runbook that saves them. A change runs only one runbook, so the row gives way
 * to a change of hosts, which may be urgent. That runbook stops before it would lose an edit.
 */
export function reviseUnsavedEditsRow(rows: readonly DraftRow[], { before, after }: Records): readonly DraftRow[] {
  return rows.flatMap((row) => {
    if (row.property !== PROPERTY) return [row];
    const other = rows.find(({ runbook }) => runbook !== undefined)?.runbook;
    const keepsHosts =
      before.masters === after.masters &&
      Object.entries(before.hosts).every(([name, host]) => isSame(host, after.hosts[name]));
    if (other === undefined ? !keepsHosts : !SAVING_RUNBOOKS.includes(other)) return [];
    const note = 'saves the manual edits of the static Pods in kubeadm-config';
    return { ...row, ...needsRunbook(other ?? 'save-settings'), note };
  });
}
