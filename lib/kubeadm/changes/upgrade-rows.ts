import type { Records } from '../../changes/compare/platform-rules';
import { fieldValue } from '../../changes/compare/recorded-fields';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { STORED } from '../../changes/lock/stored-values';
import type { DraftRow } from '../../changes/target';
import { etcdOfKubernetes, intermediateEtcd } from '../../etcd/of-kubernetes';
import { LIMITED_ANONYMOUS } from '../facts/kubernetes-facts';
import { reviseAnonymousRow } from './anonymous-requests';

/** Adds to the plan what else a Kubernetes upgrade does. */
export function reviseUpgradeRows(rows: readonly DraftRow[], records: Records): readonly DraftRow[] {
  const { before, after } = records;
  if (after.fields['kubeadm kubernetesVersion'] === undefined) return rows;
  const note = [...etcdSteps(records), 'drains every node, one at a time', 'there is no rollback'].join('; ');
  const annotated = rows.map((row) => (row.runbook === 'upgrade-kubernetes' ? { ...row, note } : row));
  return reviseAnonymousRow(annotated, records, minorOf(before) < LIMITED_ANONYMOUS);
}

function minorOf({ version = '' }: ClusterRecord): number {
  return Number(version.split('.')[1]);
}

function etcdSteps({ before, after }: Records): readonly string[] {
  if (fieldValue(before, 'kubeadm etcd') !== STORED.stackedEtcd) return [];
  const first = intermediateEtcd(before.version ?? '', after.version ?? '');
  const last = etcdOfKubernetes(after.version ?? '');
  if (first === undefined || last === undefined) return [];
  return [`upgrades etcd to ${first} first, then to ${last.version}`];
}
