import type { ClusterRecord } from '../../changes/lock/cluster-record';
import type { ClusterContext } from '../../roles/cluster-context';
import { plannedHosts } from '../../roles/runbook-hosts';
import type { RunbookHost } from '../../runbooks/host';
import type { ClusterStep } from '../../topology/cluster-step';
import { waitForNodes } from '../installer/join-steps';
import { workersOf } from '../props/cluster-plan';
import type { ExistingPlan } from './configuration';

/** The workers that the program has, and the lock does not. */
export function newWorkers({ input }: ExistingPlan, deployed: ClusterRecord | undefined): readonly RunbookHost[] {
  if (deployed === undefined) return [];
  return plannedHosts(workersOf(input.hosts)).filter(({ name }) => !Object.hasOwn(deployed.hosts, name));
}

/** The step that runs `add-nodes`, if there are new workers. */
export function joinWorkerSteps(plan: ExistingPlan, { folder, deployed }: ClusterContext): readonly ClusterStep[] {
  const hosts = newWorkers(plan, deployed).map(({ name }) => name);
  if (hosts.length === 0) return [];
  return [
    {
      id: 'join',
      title: 'Join the new workers over SSH',
      where: 'workstation',
      run: [{ file: `files/${folder}/runbooks/add-nodes.sh` }],
      needs: ['ssh', 'kubectl'],
      delivers: 'host update',
      until: { title: 'the new workers are Ready', run: waitForNodes(hosts) },
    },
  ];
}
