import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { withValues } from '../../core/output/bash-source';
import { quoteBashWord } from '../../core/output/bash-word';
import { OutputFile } from '../../core/output/output-file';
import { defineFail } from '../../core/output/prelude';
import type { ClusterContext } from '../../roles/cluster-context';
import type { PlannedHost } from '../../roles/plans';
import type { ClusterStep } from '../../topology/cluster-step';
import { isReservedLabel, MASTER_ROLE, RESTORED_LABELS } from '../facts/node-labels';
import type { ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import { MARK_FUNCTIONS } from '../runbooks/host-state/node';
import source from './mark-nodes.sh';
import { acceptedMarks, hasOwnMarks, wantedMarks } from './node-settings';

/**
 * Writes the script that gives the Nodes their labels and taints, and returns its step. A running cluster has it even if
 * the program sets none, because an interrupted run may have.
 */
export function addMarkNodes({ chart, folder, deployed }: ClusterContext, plan: ClusterPlan): readonly ClusterStep[] {
  const hosts = plan.hosts.filter((host) => hasOwnMarks(plan, host)).map(({ name }) => name);
  if (deployed === undefined && hosts.length === 0) return [];
  const path = `${folder}/mark-nodes.sh`;
  new OutputFile(chart, 'kubeadm-mark-nodes', { path, content: renderScript(plan, deployed), mode: 0o755 });
  const script = { file: `files/${path}` };
  return [
    {
      id: 'mark-nodes',
      title: 'Set the labels and taints of the Nodes',
      where: 'workstation',
      hosts,
      run: [script],
      listChanges: [script, '--list-changes'],
      needs: ['kubectl'],
      delivers: 'node',
    },
  ];
}

function renderScript(plan: ClusterPlan, deployed: ClusterRecord | undefined): string {
  const hosts = plan.hosts.map((host) => renderHost(plan, host, deployed));
  // A host update removes the others from the kubelet's flags.
  const restored = ['kubernetes.io/hostname', ...(usesInstaller(plan) ? [] : RESTORED_LABELS)];
  return withValues(source, {
    functions: [defineFail(), defineFail({ name: 'reject', code: 64 }), MARK_FUNCTIONS].join('\n'),
    config: [
      `identity=${quoteBashWord(deployed?.identity ?? '')}`,
      `restored_labels=${quoteBashWord(restored.join(' '))}`,
      ...hosts,
    ].join('\n'),
  });
}

function renderHost(plan: ClusterPlan, host: PlannedHost, deployed: ClusterRecord | undefined): string {
  const wanted = [...(host.role === 'master' ? [`${MASTER_ROLE}=`] : []), ...wantedMarks(plan, host)];
  const accepted = acceptedMarks(plan, host, deployed) ?? [];
  // The kubelet may not set reserved labels, so a Node that has just joined lacks them.
  const undelivered = accepted.filter((mark) => !isReservedLabel(mark));
  const lists = [wanted, accepted, undelivered].map((marks) => marks.join(' '));
  return ['add_host', host.name, host.address.ifFixed ?? '', ...lists].map(quoteBashWord).join(' ');
}
