import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import { withOrigins } from '../../../changes/lock/object-origins';
import { withUnknown } from '../../../changes/lock/unknown-parts';
import { withoutManifests } from '../../../plan/delivered-changes';
import { withUnreadDefaults } from '../../accept/adopted-defaults';
import { adoptedRecord } from '../../accept/adopted-record';
import { confirmAssumedZones } from '../../accept/assumed-zones';
import { assumedFacts } from '../../accept/cluster-facts';
import { withRunningState } from '../../accept/running-state';
import { placeObjects } from '../../drift/object-namespaces';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import { recordCluster, recordOfProgram } from '../record/record-changes';
import { objectsOf } from '../tasks/manifest-objects';
import { tasksOf } from '../tasks/tasks';

/**
 * Adds a running cluster to the lock.
 *
 * @param why What shows that it exists.
 * @param alternative What to do if it may not exist after all.
 * @throws CommandError if the operator declines, or the cluster has other masters than the program.
 */
export async function adopt(run: ApplyRun, why: string, alternative?: string): Promise<'adopted'> {
  const { cluster, options, log } = run;
  const { name, lockPath, wanted } = cluster;
  log.write(`${name} is not in ${lockPath}, but ${why}. No new cluster is created.\n`);
  log.write(
    'If the lock was lost, restore it from version control, or with `kvorum accept --from-cluster`.\n' +
      'Adopting reads the version, the nodes, the networks and the safety settings, and takes all other settings from the program.\n',
  );
  if (!options.adopts && !run.agrees(`Adopt the running cluster as ${name}?`)) {
    const advice =
      alternative === undefined
        ? 'To adopt it, run the same command with --adopt'
        : `Only if it is a running cluster, adopt it with --adopt.\n${alternative}`;
    throw new CommandError(`${name} was not adopted. ${advice}`);
  }
  const { context, masters } = await run.api.connect();
  if (masters.length !== wanted.masters) {
    throw new CommandError(
      `the cluster has ${masters.length} masters (${masters.join(', ')}), and the program ${wanted.masters}: ` +
        'describe the cluster as it is, adopt it, and then change the program',
    );
  }
  const described = withUnreadDefaults(recordOfProgram(cluster), wanted);
  confirmAssumedZones(name, cluster.folder, described, run.kubectl);
  const withFacts = assumedFacts(described).length === 0 ? described : adoptedRecord(name, described, context, log);
  const record = withLiveOrigins(run, withRunningState(name, withFacts, run.kubectl, log));
  // Nothing shows that the manifests or the Pod network were ever applied.
  const adopted = { ...(withoutManifests(record) ?? record), network: undefined, unsent: undefined };
  await recordCluster(run, withUnknown(adopted, ['unsent']));
  run.journal.remove();
  // The record has the stacks of the program, including the machines of the hosts that are missing.
  if (Object.keys(record.hosts).length < Object.keys(wanted.hosts).length) {
    run.journal.set('todo', ...tasksOf(cluster).flatMap(({ id, delivers }) => (delivers === 'stack' ? id : [])));
  }
  return 'adopted';
}

/** The adopted record has no objects, so the next apply would not look for those that the cluster has already. */
function withLiveOrigins(run: ApplyRun, record: ClusterRecord): ClusterRecord {
  const { cluster, kubectl, log } = run;
  const remembered = withOrigins(record, run.readSecret()?.applied?.record);
  const { namespaces, chosen, warnings } = placeObjects(objectsOf(tasksOf(cluster)), remembered, kubectl);
  log.write(warnings);
  const found = Object.entries(namespaces).filter(([key]) => !chosen.has(key));
  return withOrigins(record, { ...remembered, namespaces: { ...record.namespaces, ...Object.fromEntries(found) } });
}
