import { certificateDigests, changedCertificates } from '../../../changes/lock/certificate-digests';
import { keysIn } from '../../accept/accept-changes';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { findingsBeforeChange, plansRepair } from '../health';
import { reviseRecord, storeInCluster } from '../record/record-changes';
import type { Task } from '../tasks/tasks';
import { runbookTask } from '../tasks/tasks';
import type { Preparation } from './preparation';

const RUNBOOK = 'deliver-ca';

/** Undefined if the cluster has no such runbook. It works without the API, which is down once a CA has expired. */
function deliveryTask(cluster: ClusterOutput): Task | undefined {
  const task = runbookTask(cluster, RUNBOOK, 'Deliver the renewed CA');
  return task && { ...task, commands: task.commands.map(({ words }) => ({ words })) };
}

/** The delivery that the lock or the journal calls for, without a look at the cluster. */
export function plannedCaDelivery(cluster: ClusterOutput, unfinished: readonly string[]): Preparation | undefined {
  const isRenewed = changedCertificates(cluster.deployed?.keys, keysIn(cluster.folder)).length > 0;
  return isRenewed || unfinished.includes(RUNBOOK) ? caDelivery(cluster) : undefined;
}

/** Compares the CAs of the program with those of the hosts. Undefined if this run delivers none. */
export async function findCaDelivery(run: ApplyRun): Promise<Preparation | undefined> {
  const { cluster, journal } = run;
  if (deliveryTask(cluster) === undefined) return undefined;
  const findings = await findingsBeforeChange(run);
  // The runbook needs every master, so a repair comes first.
  if (plansRepair(cluster, findings)) return undefined;
  if (findings.some(({ id }) => id === 'ca-undelivered')) return caDelivery(cluster);
  return plannedCaDelivery(cluster, journal.unfinished);
}

function caDelivery(cluster: ClusterOutput): Preparation | undefined {
  const task = deliveryTask(cluster);
  const reason =
    `${cluster.name}: a CA has a renewed certificate in the program.\n` +
    'The control planes restart one at a time, or all at once if a CA has expired.\n' +
    'Then the kubelets, kube-proxy, CoreDNS and flannel restart.';
  return task && { task, reason, record: recordCertificates };
}

async function recordCertificates(run: ApplyRun): Promise<void> {
  const delivered = certificateDigests(keysIn(run.cluster.folder));
  const known = run.cluster.deployed?.keys ?? {};
  if (Object.entries(delivered).every(([name, digest]) => known[name] === digest)) return;
  reviseRecord(run, (record) => ({ ...record, keys: { ...record.keys, ...delivered } }));
  run.log.write('Recorded the certificates of the CAs.\n');
  await storeInCluster(run);
  await run.synthesize();
}
